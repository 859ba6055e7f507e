import { useRef, useState } from 'react';
import type { ConsoleOutput } from '../../shared/api/ipc';
import type { Approval, RequiredApproval } from '../../shared/api/session';
import { call } from '../api/call';
import { acknowledge } from '../features/actions/useAction';
import { useEffect } from '../ui/effects';
import { toDisplayError } from '../ui/errors';
import { useOnReturn } from '../ui/Kept';

const ENTRIES_MAX = 200;

/** A command that was entered in the console (`line`) and its output (`text`). `text` is null while the command is running. */
export interface ConsoleEntry {
  readonly key: number;
  readonly line: string;
  readonly summary?: string;
  readonly text: string | null;
  readonly ok: boolean;
}

export type ConsoleState = ReturnType<typeof useConsole>;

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
  // A command may contain a PIN.
  useOnReturn(() => setEntries([]));
  const lastKey = useRef(0);
  const [pinPrompt, setPinPrompt] = useState<{
    readonly requiredPermission: RequiredApproval;
    readonly onEnd: (approval: Approval | null) => void;
  } | null>(null);
  /** Sends a command line to the kiosk. If the command needs a PIN, this asks for the PIN and sends the line again. */
  const send = async (line: string) => {
    const output = await call('console', { line, approval: null });
    const { needsPin } = output;
    if (needsPin === undefined) return output;
    const approval = await new Promise<Approval | null>((onEnd) => setPinPrompt({ requiredPermission: needsPin, onEnd }));
    setPinPrompt(null);
    return approval === null ? output : call('console', { line, approval });
  };
  const run = async (line: string) => {
    lastKey.current += 1;
    const key = lastKey.current;
    const setOutput = (output: ConsoleOutput) =>
      setEntries((old) => old.map((entry) => (entry.key === key ? { ...entry, ...output } : entry)));
    setEntries((old) => [...old, { key, line, text: null, ok: true }].slice(-ENTRIES_MAX));
    try {
      const { requestIds = [], ...output } = await send(line);
      setOutput(output);
      // Mark the outcome as seen only if the console is visible. Otherwise it is shown in the Messages dialog.
      if (isVisible.current) for (const id of requestIds) void acknowledge(id);
    } catch (error) {
      setOutput({ text: toDisplayError(error).format(), ok: false });
    }
  };
  return { entries, run, pinPrompt };
}
