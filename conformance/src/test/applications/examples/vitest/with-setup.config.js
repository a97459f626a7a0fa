import config from './vitest.config.js';

export default { ...config, test: { globalSetup: 'global-setup.js', setupFiles: ['setup.js'] } };
