/**
 * Ends a program with the exit status of its work. Programs are built as CommonJS, which has no top-level `await`.
 */
export async function endWith(work: Promise<number>): Promise<void> {
  process.exitCode = await work;
}
