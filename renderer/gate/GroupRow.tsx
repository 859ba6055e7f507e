import { useState } from 'react';
import type { GateGroup } from '../../shared/api/gateGroups';
import { findName } from '../../shared/api/orderText';
import type { KioskView } from '../../shared/api/service';
import type { AdmitRequest } from '../../shared/commands/gate/admit.format';
import { formatIdChecks } from '../../shared/domain/gate/groups';
import { CountDialog } from '../features/actions/CountDialog';
import { ignoreDoubleTap } from '../input/touch';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { ListRow } from '../ui/List';
import { findRefusalTitle, formatGuest } from './Verdict';

interface GroupRowProps {
  readonly group: GateGroup;
  readonly view: KioskView;
  /** Without it, the row only says how many could come in. */
  readonly onAdmit: ((group: Pick<AdmitRequest, 'ticket' | 'count'>) => void) | undefined;
}

/** The tickets that a sale has for one event, with the buttons that admit all of them or a part. */
export function GroupRow({ group, view, onAdmit }: GroupRowProps) {
  const { sale, event, name, host, size, valid, idChecks, replacements, refusal } = group;
  const [isCounting, setCounting] = useState(false);
  const texts = messages.gate.group;
  const [replacement = 0] = replacements;
  const ticket = { sale, event, ...(replacement > 0 && { replacement }) };
  const title = formatGuest(name === undefined ? undefined : { name, host }) ?? messages.result.sale(sale);
  const buttons = onAdmit && refusal === null && (
    <div className="gate-group-buttons cluster">
      <Button kind="primary" onClick={ignoreDoubleTap(() => onAdmit({ ticket }))}>
        {texts.all(valid)}
      </Button>
      {valid > 1 && <Button onClick={ignoreDoubleTap(() => setCounting(true))}>{texts.part}</Button>}
      {isCounting && (
        <CountDialog
          title={texts.howMany(title)}
          max={valid}
          hint={texts.countHint(valid)}
          confirm={messages.gate.modes.in}
          onCount={(count) => onAdmit({ ticket, count })}
          onClose={() => setCounting(false)}
        />
      )}
    </div>
  );
  return (
    <ListRow
      data-testid="gate-group"
      title={`${title} · ${messages.common.tickets(size)}`}
      detail={
        <span className="flex-column">
          {findName(view.events, event)}
          {name !== undefined && ` · ${messages.result.sale(sale)}`}
          {refusal !== null && <b className="text-bad">{findRefusalTitle(refusal) ?? messages.gate.refused}</b>}
          {refusal === null && valid < size && <b>{texts.left(valid)}</b>}
          {replacement > 0 && <b className="text-warn">{messages.gate.manual.replacement(replacement)}</b>}
          {idChecks.length > 0 && <b className="text-warn">{messages.gate.checkId(formatIdChecks(idChecks))}</b>}
        </span>
      }
      footer={buttons}
    />
  );
}
