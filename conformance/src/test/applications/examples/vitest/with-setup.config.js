import config from './vitest.config.js';

export default { ...config, test: { ...config.test, globalSetup: 'global-setup.js', setupFiles: ['setup.js'] } };
