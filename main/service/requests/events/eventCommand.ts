import { supports } from '../../../../shared/domain/site/features';
import { copyFields, type Handler } from '../handler';

/** Builds an event's command. Holds and lists behave as in the previous release until the update is finished. */
export const buildEventCommand: Handler<'event'>['build'] = ({ doubleheader: _, ...request }, base, { engine }) => {
  const realigns = request.action.kind !== 'create' && supports(engine.shop, 'realigning');
  return { ...copyFields(request, base), ...(realigns && { realigns }) };
};
