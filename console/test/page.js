/** The directory of the console's modules. */
export const PAGE = new URL('../../server/src/main/resources/dev/evenkeel/frontend/console', import.meta.url).href;
