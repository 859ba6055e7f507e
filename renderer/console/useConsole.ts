import { useRef, useState } from 'react';
import { call } from '../api/call';
import { acknowledge } from '../features/useAction';
import { useEffect } from '../ui/effects';
import { toDisplayError } from '../ui/errors';

const ENTRIES_MAX = 200;

/** A command line and its output. The text is null while the command is running. */
export interface ConsoleEntry {
  readonly key: number;
  readonly line: string;
  readonly text: string | null;
  readonly ok: boolean;
}

export type ConsoleLog = ReturnType<typeof useConsole>;

/** Holds the console's commands and their output. The entries survive a change of screen. Several commands may run at once. */
export function useConsole(visible: boolean) {
  const isVisible = useRef(visible);
  useEffect(() => {
    isVisible.current = visible;
    return () => {
      isVisible.current = false;
    };
  }, [visible]);
  const [entries, setEntries] = useState<readonly ConsoleEntry[]>([]);
  const lastKey = useRef(0);
  const run = async (line: string) => {
    lastKey.current += 1;
    const key = lastKey.current;
    const setOutput = (text: string, ok: boolean) =>
      setEntries((old) => old.map((entry) => (entry.key === key ? { ...entry, text, ok } : entry)));
    setEntries((old) => [...old, { key, line, text: null, ok: true }].slice(-ENTRIES_MAX));
    try {
      const { text, ok, requestId } = await call('console', line);
      setOutput(text, ok);
      // Mark the outcome as seen only if the console is visible. Otherwise it is shown in the Messages dialog.
      if (requestId !== undefined && isVisible.current) void acknowledge(requestId);
    } catch (error) {
      setOutput(toDisplayError(error).format(), false);
    }
  };
  return { entries, run };
}
