import { expect, vi } from 'vitest';

expect(process.env.AWS_ENDPOINT_URL_DYNAMODB).toMatch('http://127.0.0.1:');
vi.stubGlobal('fetch', () => expect.fail('the launcher used the global fetch'));
