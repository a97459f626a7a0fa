// The part of Vitest that the plugin uses, so that the type check does not have to install it.
declare module 'vitest' {
  interface Context {
    task: { name: string; file: { name: string }; result?: { state: string } };
    onTestFinished(handler: (context: Context) => Promise<void>): void;
  }
  export function beforeEach(hook: (context: Context) => void): void;
}
