import { Fragment, useState } from 'react';
import { type DrawerCheck, groupChecks } from '../../shared/domain/money/bankChecks';
import { FormDialog } from '../features/actions/FormDialog';
import { messages } from '../messages';
import { Checkbox, FieldGroup } from '../ui/fields';
import { formatMoney, joinFacts } from '../ui/format';

/** Holds the ticks of a count. They are asked for first, and again if the drawer gets a check that the clerk has not seen. */
export function useTicks(checks: readonly DrawerCheck[], initial: readonly string[] = []) {
  const [ticked, setTicked] = useState(initial);
  const [seen, setSeen] = useState<readonly string[]>([]);
  const sales = checks.map(({ sale }) => sale);
  return {
    checks,
    /** Undefined if the drawer has no checks. */
    ticked: sales.length === 0 ? undefined : sales.filter((sale) => ticked.includes(sale)),
    missingCents: checks.reduce((sum, { sale, cents }) => sum + (ticked.includes(sale) ? 0 : cents), 0),
    isAsking: sales.some((sale) => !seen.includes(sale)),
    tick: (sale: string, isThere: boolean) => setTicked(isThere ? [...ticked, sale] : ticked.filter((other) => other !== sale)),
    finish: () => setSeen(sales),
    askAgain: () => setSeen([]),
  };
}

interface CheckDialogProps {
  readonly ticks: ReturnType<typeof useTicks>;
  readonly title: string;
  readonly currency: string;
  readonly onClose: () => void;
}

/** Lets the clerk tick off the checks that are in a drawer, one by one. */
export function CheckDialog({ ticks, title, currency, onClose }: CheckDialogProps) {
  const texts = messages.checks;
  const { checks, ticked = [], missingCents } = ticks;
  return (
    <FormDialog
      form={{ submit: ticks.finish, disabled: false, onClose }}
      onlineOnly
      title={title}
      confirm={messages.common.continue}
      aboveButtons={
        <p className={missingCents > 0 ? 'text-warn semibold' : 'note'} role="status">
          {missingCents > 0 ? texts.tickOffHint(formatMoney(missingCents, currency)) : texts.allThere}
        </p>
      }
    >
      <FieldGroup className="stack" label={texts.tickOff}>
        {groupChecks(checks).map(({ reference, sales, cents: sum }) => (
          <Fragment key={reference}>
            {sales.length > 1 && (
              <p className="semibold">{joinFacts(texts.together(reference, sales.length), formatMoney(sum, currency))}</p>
            )}
            {sales.map(({ sale, cents }) => (
              <Checkbox
                key={sale}
                label={joinFacts(texts.named.check(reference), formatMoney(cents, currency), messages.result.sale(sale))}
                checked={ticked.includes(sale)}
                onChecked={(isThere) => ticks.tick(sale, isThere)}
              />
            ))}
          </Fragment>
        ))}
      </FieldGroup>
    </FormDialog>
  );
}
