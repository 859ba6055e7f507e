import type { ElectronApplication } from '@playwright/test';

/**
 * Runs a function in the kiosk's worker thread, as `app.evaluate` does in the main thread. The argument travels as JSON.
 * @throws Error if the function throws
 */
export async function runInKioskThread<A>(app: ElectronApplication, code: (argument: A) => void, argument?: A): Promise<void> {
  await app.evaluate(
    async (_electron, expression) => {
      const { once } = process.getBuiltinModule('node:events');
      const session = new (process.getBuiltinModule('node:inspector').Session)();
      session.connect();
      const attachEvent = once(session, 'NodeWorker.attachedToWorker');
      session.post('NodeWorker.enable', { waitForDebuggerOnStart: false });
      const { sessionId } = (await attachEvent)[0].params;
      const responseEvent = once(session, 'NodeWorker.receivedMessageFromWorker');
      const message = JSON.stringify({ id: 1, method: 'Runtime.evaluate', params: { expression } });
      session.post('NodeWorker.sendMessageToWorker', { sessionId, message });
      const response: string = (await responseEvent)[0].params.message;
      // A session must not be closed while it delivers a message.
      setImmediate(() => session.disconnect());
      if (response.includes('exceptionDetails')) throw new Error(response);
    },
    `(${code})(${JSON.stringify(argument)})`,
  );
}
