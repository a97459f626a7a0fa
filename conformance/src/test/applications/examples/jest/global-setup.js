const assert = require('node:assert');

module.exports = () => assert.equal(process.env.AWS_ACCESS_KEY_ID, 'any');
