module.exports = { testEnvironment: 'evenkeel/jest', testEnvironmentOptions: { init: 'tables' } };
