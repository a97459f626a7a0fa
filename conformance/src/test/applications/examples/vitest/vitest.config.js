import { evenkeel } from 'evenkeel/vitest';

export default { plugins: [evenkeel({ init: 'tables' })], test: { globals: true } };
