import { ArrowLeft, CircleCheck, Hand, Minus, OctagonAlert, Power, TriangleAlert } from 'lucide-react';
import type { ComponentProps } from 'react';
import { hasAccess, PRINT_ACCESS } from '../../shared/api/access';
import type { KioskView } from '../../shared/api/service';
import type { Check } from '../../shared/domain/site/findings';
import { assessReadiness, type Readiness } from '../../shared/readiness/readiness';
import { useNow } from '../api/clock';
import { useAction } from '../features/actions/useAction';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { ErrorLine } from '../ui/errors';
import { List, ListRow } from '../ui/List';
import { Fold, Page, Section, StatusLine } from '../ui/layout';
import { type FaultRow, listFaultRows } from './faultRows';
import { ListAnswers } from './ListAnswers';

/** How often the age of each backup is refreshed on screen. Everything else is refreshed whenever the view changes. */
const BACKUP_AGE_REFRESH_MS = 5_000;
const ICONS = { good: CircleCheck, warning: TriangleAlert, bad: OctagonAlert } as const;
const TONES = { good: 'good', warning: 'waits', bad: 'bad' } as const;

/** The "Ready for tonight?" screen: a verdict for the site, then the faults with their remedies. All else is folded away. */
export function ReadyScreen({ view, onBack, onPrinters }: { view: KioskView; onBack: () => void; onPrinters: () => void }) {
  const texts = messages.ready;
  const { state, faults, site, kiosks } = assessReadiness(view, useNow(BACKUP_AGE_REFRESH_MS), messages);
  const action = useAction();
  const rows = listFaultRows(faults, view);
  const renderFault = ({ title, kiosks: affected, event, ...check }: FaultRow, index: number) => {
    const canSetUp = check.name === 'printer' && affected.some(({ isSelf }) => isSelf) && hasAccess(view.session, PRINT_ACCESS);
    const lastKnown = kiosks.find(({ kiosk }) => kiosk === affected[0])?.checks.filter(({ isLastKnown }) => isLastKnown) ?? [];
    return (
      <CheckRow
        key={`${title} ${event ?? index}`}
        title={title}
        data-kiosks={affected.map(({ id }) => id).join(' ')}
        // The buttons are the remedy.
        check={event === undefined ? check : { ...check, remedy: null }}
        footer={event !== undefined && <ListAnswers event={event} view={view} action={action} />}
        action={canSetUp ? { label: texts.printer.setUp, onClick: onPrinters } : undefined}
      >
        {lastKnown.length > 0 && (
          <Section title={texts.lastKnown}>
            <List>
              {lastKnown.map((old) => (
                <CheckRow key={old.name} title={texts.names[old.name]} check={{ ...old, remedy: null }} tone="quiet" />
              ))}
            </List>
          </Section>
        )}
      </CheckRow>
    );
  };
  return (
    <Page
      tabIndex={0}
      role="region"
      aria-label={texts.title}
      title={texts.title}
      actions={
        <Button icon={ArrowLeft} onClick={onBack}>
          {texts.back}
        </Button>
      }
    >
      <div className="ready stack-wide" data-testid="ready-site" data-state={state}>
        <StatusLine role="status" tone={TONES[state]} icon={ICONS[state]}>
          <h3>{texts.verdicts[state]}</h3>
          <span>{rows.length === 0 ? texts.noFaults : texts.faults(rows.length)}</span>
        </StatusLine>
        <ErrorLine error={action.error} />
        <List data-testid="ready-faults">{rows.map(renderFault)}</List>
        <PassedChecks site={site} kiosks={kiosks} />
        <Fold title={texts.whichOff}>
          <List>
            {kiosks.map(({ kiosk, switchOff: { kind, advice, text } }) => (
              <ListRow
                key={kiosk.id}
                data-kiosks={kiosk.id}
                data-switch-off={kind}
                lead={kind === 'yes' ? <Power aria-hidden="true" /> : <Hand aria-hidden="true" />}
                title={messages.flows.kioskName(kiosk.id, kiosk.name)}
                detail={kind === 'yes' ? advice : `${advice}. ${text}`}
              />
            ))}
          </List>
        </Fold>
      </div>
      {action.dialog}
    </Page>
  );
}

/** One line for all that is good. It opens with a column for the site, and one for each kiosk. */
function PassedChecks({ site, kiosks }: Pick<Readiness, 'site' | 'kiosks'>) {
  const texts = messages.ready;
  const columns = [
    { title: messages.flows.site, kiosk: undefined, checks: site.filter((check) => check.name !== 'warnings') },
    ...kiosks.map(({ kiosk, checks }) => ({
      title: messages.flows.kioskName(kiosk.id, kiosk.name),
      kiosk,
      checks: checks.filter(({ isLastKnown }) => !isLastKnown),
    })),
  ]
    .map(({ checks, ...column }) => ({ ...column, checks: checks.filter(({ state }) => state === 'good') }))
    .filter(({ checks }) => checks.length > 0);
  const count = columns.reduce((sum, { checks }) => sum + checks.filter(({ isNotApplicable }) => !isNotApplicable).length, 0);
  return (
    <Fold title={texts.passed(count)}>
      <div className="ready-columns">
        {columns.map(({ title, kiosk, checks }) => (
          <Section key={title} title={title} note={kiosk?.isSelf && messages.kiosks.self}>
            <List>
              {checks.map((check) => (
                <CheckRow key={`${check.name} ${check.what}`} title={texts.names[check.name]} data-kiosks={kiosk?.id} check={check} />
              ))}
            </List>
          </Section>
        ))}
      </div>
    </Fold>
  );
}

function CheckRow({ check, ...props }: { readonly check: Check } & ComponentProps<typeof ListRow>) {
  const { name, state, what, remedy, isNotApplicable } = check;
  const texts = messages.ready;
  const Icon = isNotApplicable ? Minus : ICONS[state];
  return (
    <ListRow
      data-check={name}
      data-state={state}
      tone={isNotApplicable ? 'quiet' : state === 'good' ? undefined : TONES[state]}
      lead={<Icon role="img" aria-label={isNotApplicable ? texts.notApplicable : texts.states[state]} />}
      detail={
        <>
          {what}
          {remedy !== null && <span className="ready-remedy">{remedy}</span>}
        </>
      }
      {...props}
    />
  );
}
