module.exports = { preset: 'evenkeel', testEnvironmentOptions: { init: 'tables' } };
