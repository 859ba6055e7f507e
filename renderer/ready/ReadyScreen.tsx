import { ArrowLeft, CircleCheck, Hand, Minus, OctagonAlert, Power, Printer, TriangleAlert } from 'lucide-react';
import { hasAccess, PRINT_ACCESS } from '../../shared/api/access';
import type { KioskView } from '../../shared/api/service';
import type { Check } from '../../shared/domain/findings';
import { assessReadiness, type KioskReadiness } from '../../shared/readiness/readiness';
import { useNow } from '../api/clock';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { PageHeader, ScrollRegion } from '../ui/layout';

/** How often the age of each backup is refreshed on screen. Everything else is refreshed whenever the view changes. */
const BACKUP_AGE_REFRESH_MS = 5_000;
const ICONS = { good: CircleCheck, warning: TriangleAlert, bad: OctagonAlert } as const;

/** The "Ready for tonight?" screen. It shows an overall verdict for the site, followed by the results of each kiosk's checks. */
export function ReadyScreen({ view, onBack, onPrinters }: { view: KioskView; onBack: () => void; onPrinters: () => void }) {
  const texts = messages.ready;
  const { state, faultCount, site, kiosks } = assessReadiness(view, useNow(BACKUP_AGE_REFRESH_MS), messages);
  const Icon = ICONS[state];
  return (
    <ScrollRegion className="page" aria-label={texts.title}>
      <PageHeader title={texts.title}>
        <Button icon={ArrowLeft} onClick={onBack}>
          {texts.back}
        </Button>
      </PageHeader>
      <div className="card ready-site" data-testid="ready-site" data-state={state}>
        <div className="ready-verdict flex-row" role="status">
          <Icon aria-hidden="true" />
          <div>
            <h3>{texts.verdicts[state]}</h3>
            <p>{faultCount === 0 ? texts.noFaults : texts.faults(faultCount)}</p>
          </div>
        </div>
        <CheckList checks={site} />
      </div>
      <ul className="ready-kiosks">
        {kiosks.map((kiosk) => (
          <KioskChecks key={kiosk.kiosk.id} {...kiosk} onPrinters={hasAccess(view.session, PRINT_ACCESS) ? onPrinters : null} />
        ))}
      </ul>
    </ScrollRegion>
  );
}

function KioskChecks({ kiosk, state, checks, switchOff, onPrinters }: KioskReadiness & { onPrinters: (() => void) | null }) {
  const texts = messages.ready;
  const lastKnown = checks.filter(({ isLastKnown }) => isLastKnown);
  const canSwitchOff = switchOff.kind === 'yes';
  const PowerIcon = canSwitchOff ? Power : Hand;
  return (
    <li className="card ready-kiosk stack" data-testid={`ready-${kiosk.id}`} data-state={state}>
      <div className="ready-kiosk-head flex-row strip">
        <strong className="ready-number numeric" aria-hidden="true">
          {kiosk.id}
        </strong>
        <h3>
          <span className="visually-hidden">{messages.common.kiosk(kiosk.id)}, </span>
          {kiosk.name}
        </h3>
        {kiosk.isSelf && <span className="note">{messages.kiosks.self}</span>}
      </div>
      <CheckList checks={checks.filter(({ isLastKnown }) => !isLastKnown)} />
      {kiosk.isSelf && onPrinters !== null && checks.some((check) => check.name === 'printer' && check.state !== 'good') && (
        <Button icon={Printer} onClick={onPrinters}>
          {texts.printer.setUp}
        </Button>
      )}
      {lastKnown.length > 0 && (
        <div className="ready-last-known">
          <h4 className="label">{texts.lastKnown}</h4>
          <CheckList checks={lastKnown.map((check) => ({ ...check, remedy: null }))} />
        </div>
      )}
      <div className="ready-switch" data-switch-off={switchOff.kind}>
        <PowerIcon aria-hidden="true" />
        {canSwitchOff ? switchOff.advice : <strong>{switchOff.advice}</strong>}
        {!canSwitchOff && <p>{switchOff.text}</p>}
      </div>
    </li>
  );
}

function CheckList({ checks }: { checks: readonly Check<keyof typeof messages.ready.names>[] }) {
  return (
    <ul className="ready-checks">
      {checks.map(({ name, state, what, remedy, isNotApplicable }, index) => {
        const Icon = isNotApplicable ? Minus : ICONS[state];
        return (
          // biome-ignore lint/suspicious/noArrayIndexKey: the rows have no state, and several can have the same name
          <li key={index} data-check={name} data-state={state}>
            <Icon role="img" aria-label={isNotApplicable ? messages.ready.notApplicable : messages.ready.states[state]} />
            <strong>{messages.ready.names[name]}</strong>
            <span>{what}</span>
            {remedy !== null && <p>{remedy}</p>}
          </li>
        );
      })}
    </ul>
  );
}
