import { type ReactNode, useState } from 'react';
import type { FoundBackup } from '../../../shared/api/backups';
import type { Response } from '../../../shared/api/responses';
import type { ImportRequest } from '../../../shared/commands/handIn/import.format';
import type { HandInChange } from '../../../shared/commands/site/invite';
import { useDeviceRoute } from '../../api/queries';
import { CodeField } from '../../input/CodeField';
import { messages } from '../../messages';
import { Button } from '../../ui/Button';
import { ErrorText, refusalError } from '../../ui/errors';
import { List, ListRow } from '../../ui/List';
import { NoteList } from '../../ui/NoteList';
import { Success, useFlow } from './FlowDialog';
import { FinishUpdateButton, useHandInChanges } from './HandInChanges';
import { describeRefundedTwice, listUncertainAdvice } from './handInText';

type ImportAnswer = Pick<ImportRequest, 'answer' | 'without' | 'with'>;

function needsCode(response: Response | null): boolean {
  return response?.ok === false && response.said?.code === 'import_needs_code';
}

/** Asks whether to enter what imported data have besides sales. */
function ImportQuestion({ asking, onAnswer }: { asking: readonly HandInChange[]; onAnswer: (answer: ImportAnswer) => void }) {
  const { list, choice } = useHandInChanges(asking);
  const { busy } = useFlow().action;
  const { question, accept, decline } = messages.flows.handIn;
  return (
    <>
      <h3>{question}</h3>
      {list}
      <div className="cluster">
        <Button disabled={busy} onClick={() => onAnswer({ answer: 'accept', ...choice })}>
          {accept}
        </Button>
        <Button disabled={busy} onClick={() => onAnswer({ answer: 'decline' })}>
          {decline}
        </Button>
      </div>
    </>
  );
}

/** Returns a function that imports a path, and passes what the manager should read and answer to `onImported`. */
export function useImport(onImported: (report: ReactNode) => void) {
  const { view, approval, action } = useFlow();
  const { writeOff, handIn } = messages.flows;
  const run = async (file: string, code?: string, answer?: ImportAnswer): Promise<Response | null> => {
    const response = await action.run({ op: 'import', file, ...(code ? { code } : {}), ...answer }, approval);
    // Of damaged data, the intact part is entered.
    if (response === null || (!response.ok && response.reason !== 'not_allowed')) return response;
    if (!response.ok) action.setError(null);
    const sentences = response.ok && [
      answer === undefined && writeOff.imported(response.sales.length + (response.unlisted ?? 0)),
      answer !== undefined && handIn.outcomes[answer.answer === 'accept' ? 'accepted' : 'declined'],
      response.leftBehind && handIn.leftBehind(response.leftBehind.join(', ')),
      describeRefundedTwice(response.refundedTwice, view.site.currency),
      response.differences && writeOff.differences(response.differences),
    ];
    // Each report scrolls into view once, because a long list of backups may lie above it.
    onImported(
      <div className="flow-report" ref={(element) => void element?.scrollIntoView({ block: 'start' })}>
        {!response.ok && (
          <p className="dialog-warning" role="alert">
            <ErrorText error={refusalError(response)} />
          </p>
        )}
        {response.asking && <ImportQuestion key={file} asking={response.asking} onAnswer={(given) => void run(file, code, given)} />}
        <NoteList
          notes={[
            ...(response.reserveNotes ?? []),
            ...(response.shiftNotes ?? []),
            ...listUncertainAdvice(response.uncertain, view.site.currency),
          ]}
        />
        {response.ok && response.awaitsUpdate && <FinishUpdateButton />}
        {sentences && <Success text={sentences.filter(Boolean).join(' ')} />}
      </div>,
    );
    return response;
  };
  return run;
}

/** Offers to import each data folder, backup and ledger on the drives. It asks for a backup's code if the site's own does not open it. */
export function ImportButtons({ onImported }: { onImported: (report: ReactNode) => void }) {
  const { action } = useFlow();
  const sources = useDeviceRoute('imports').data ?? [];
  const [code, setCode] = useState<string | null>(null);
  const runImport = useImport(onImported);
  const run = async ({ path, isEncrypted }: FoundBackup) => {
    if (needsCode(await runImport(path, isEncrypted && code ? code : undefined))) setCode(code ?? '');
  };
  return (
    <>
      {code !== null && <CodeField label={messages.emergencySheet.backupCode} groupLength={5} value={code} onValue={setCode} />}
      <List>
        {sources.map((source) => (
          <ListRow
            key={source.path}
            title={messages.flows.writeOff.import(source.path)}
            disabled={action.busy}
            onOpen={() => run(source)}
          />
        ))}
      </List>
    </>
  );
}
