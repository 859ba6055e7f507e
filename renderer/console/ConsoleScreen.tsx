import { type FormEvent, type KeyboardEvent, useRef, useState } from 'react';
import { COMMAND_NAMES, COMMAND_OPTIONS } from '../../shared/api/commandLine';
import type { KioskView } from '../../shared/api/service';
import type { Approval } from '../../shared/api/session';
import { ManagerPinDialog, PinDialog } from '../features/actions/ApprovalDialog';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { useEffect } from '../ui/effects';
import { useOnReturn } from '../ui/Kept';
import { Page } from '../ui/layout';
import { complete, type Vocabulary } from './completion';
import { EMPTY_LINE, editLine, recallLine } from './consoleHistory';
import { hidePins } from './hidePins';
import { Output } from './Output';
import type { ConsoleState, PinPrompt } from './useConsole';
import { getWaitingText } from './waitingText';

/** The read-only commands that have a shortcut button. */
const SHORTCUTS = ['show', 'status', 'help'];

/** A console that accepts the commands of the command-line client and prints the same output. */
export function ConsoleScreen({ log: { entries, run, pinPrompt }, view }: { log: ConsoleState; view: KioskView }) {
  const [line, setLine] = useState(EMPTY_LINE);
  useOnReturn(() => setLine(hidePins(line.text) !== line.text ? EMPTY_LINE : editLine(EMPTY_LINE, line.text)));
  const [choices, setChoices] = useState<readonly string[]>([]);
  const output = useRef<HTMLDivElement>(null);
  const input = useRef<HTMLInputElement>(null);
  useEffect(() => {
    input.current?.focus();
  }, []);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a new ResizeObserver fires at once, which scrolls to each new entry
  useEffect(() => {
    const element = output.current!;
    const observer = new ResizeObserver(() => element.scrollTo({ top: element.scrollHeight }));
    observer.observe(element);
    return () => observer.disconnect();
  }, [entries]);

  const submit = (event: FormEvent) => {
    event.preventDefault();
    if (line.text.trim() === '') return;
    run(line.text);
    setLine(EMPTY_LINE);
    setChoices([]);
  };

  const onKeyDown = (event: KeyboardEvent) => {
    // On an empty line, Tab moves to the next control as usual.
    if (event.key === 'Tab' && !event.shiftKey && line.text.trim() !== '') {
      event.preventDefault();
      const completion = complete(line.text, buildVocabulary(view));
      if (completion !== null) setLine(editLine(line, completion.line));
      setChoices(completion?.choices ?? []);
      return;
    }
    if (event.key !== 'ArrowUp' && event.key !== 'ArrowDown') return;
    event.preventDefault();
    setChoices([]);
    const history = entries.map((entry) => entry.line);
    setLine(recallLine(line, history, event.key === 'ArrowUp' ? 'previous' : 'next'));
  };

  return (
    <Page
      title={messages.nav.console}
      className="console"
      actions={SHORTCUTS.map((command) => (
        <Button key={command} className="console-shortcut" onClick={() => run(command)}>
          {command}
        </Button>
      ))}
    >
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a scrolling region must be reachable by the keyboard */}
      <div ref={output} className="console-output page-fill card" role="log" aria-label={messages.nav.console} tabIndex={0}>
        {entries.length === 0 && <p className="console-hint">{messages.commandConsole.hint}</p>}
        {entries.map((entry) => (
          <div key={entry.key} className="console-entry">
            <p className="console-line">&gt; {entry.line}</p>
            {entry.summary !== undefined && <p className="console-summary">{entry.summary}</p>}
            <pre className={!entry.ok ? 'text-bad' : /^\s*(trace\s*$|show\b)/i.test(entry.line) ? 'console-columns' : ''}>
              <Output text={entry.text ?? getWaitingText(entry.line, view)} timeZone={view.site.timeZone} />
            </pre>
          </div>
        ))}
      </div>
      {choices.length > 0 && (
        <p className="console-choices" role="status">
          {choices.join('  ')}
        </p>
      )}
      <form className="console-form strip" onSubmit={submit}>
        <input
          className="console-input"
          ref={input}
          aria-label={messages.commandConsole.prompt}
          placeholder={messages.commandConsole.placeholder}
          value={line.text}
          autoComplete="off"
          autoCapitalize="off"
          spellCheck={false}
          onChange={(event) => {
            setLine(editLine(line, event.target.value));
            setChoices([]);
          }}
          onKeyDown={onKeyDown}
        />
        <Button type="submit" kind="primary" disabled={line.text.trim() === ''}>
          {messages.commandConsole.run}
        </Button>
      </form>
      {pinPrompt !== null && <LinePinDialog {...pinPrompt} />}
    </Page>
  );
}

function LinePinDialog({ line, requiredPermission, onSubmit, onClose }: PinPrompt) {
  const subject = <p className="approval-subject console-line">{line}</p>;
  if (requiredPermission !== 'kiosks')
    return <PinDialog requiredPermission={requiredPermission} subject={subject} onSubmit={onSubmit} onClose={onClose} />;
  // A change of the kiosks may wait for long, and the console says for what. So this dialog checks the PIN itself, and closes at once.
  const onEnd = (approval: Approval | null) => {
    if (approval !== null) void onSubmit(approval);
    onClose();
  };
  return <ManagerPinDialog title={messages.approval.own.title} subject={subject} onEnd={onEnd} />;
}

/** Returns the words for tab completion, including the ids of this site's events, kiosks and clerks. */
function buildVocabulary({ events, kiosks, session }: KioskView): Vocabulary {
  const eventIds = events.map(({ id }) => id);
  const ticketTypes = events.flatMap(({ id, categories }) => [id, ...categories.map((category) => `${id}/${category.id}`)]);
  const listIds = (...states: string[]) => kiosks.filter(({ key }) => states.includes(key)).map(({ id }) => String(id));
  const kioskIds = listIds('known');
  return {
    commands: COMMAND_NAMES,
    argumentWords: {
      buy: ticketTypes,
      show: eventIds,
      help: COMMAND_NAMES,
      change: ['add', 'remove', 'leader', 'address', ...kioskIds],
      add_kiosk: kioskIds,
      retire: listIds('known', 'left_behind'),
      event: ['create', 'open', 'close', 'postpone', 'revalidate', 'cancel', 'change', ...eventIds],
      clerk: ['add', 'change', 'disable', 'enable', ...session.clerks.map(({ id }) => id)],
      shift: ['open', 'close', 'in', 'out', 'drop', 'take-back'],
    },
    // `--watch` works only in the command-line client.
    options: { ...COMMAND_OPTIONS, status: [], trace: ['--json'] },
  };
}
