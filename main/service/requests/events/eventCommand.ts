import { REALIGN_VERSION } from '../../../../shared/commands/events/event.format';
import { copyFields, type Handler } from '../handler';

/** Builds an event's command. Holds and lists behave as in the previous release until the update is finished. */
export const buildEventCommand: Handler<'event'>['build'] = ({ doubleheader: _, ...request }, base, { engine }) => {
  const realigns = request.action.kind !== 'create' && engine.shop.commandsVersion >= REALIGN_VERSION;
  return { ...copyFields(request, base), ...(realigns && { realigns }) };
};
