import type { StatusRequest, StatusResponse } from '../../commands/site/status';
import { formatFrozen, formatReserve } from '../../i18n/reserveText';
import { formatWithheld } from '../../i18n/withheldText';
import type { CommandWords } from '../definition';
import { rejectExtraWords, splitOptions } from '../parsing';

export const statusWords = {
  help: [
    { usage: 'status [--watch]', description: 'this kiosk: role, leader, members, connections; --watch: again whenever that changes' },
  ],
  parse(words): StatusRequest {
    const { positional, options } = splitOptions(words, [], { flags: ['watch'] });
    rejectExtraWords(positional, 'status stands alone, or with --watch');
    return { op: 'status', watch: options.has('watch') || undefined };
  },
  formatResponse(response: StatusResponse): string {
    const { kiosk, role, majority, leader, ballot, applied, committed, members, connected, reserve, reserves = [] } = response;
    const lines = [
      `kiosk ${kiosk} is ${role}${majority ? '' : ', without a majority'}; leader ${leader ?? 'none'}, ballot ${ballot}`,
      `applied ${applied}, committed ${committed}; members ${members.join(' ') || 'none'}; connected to ${connected.join(' ') || 'nobody'}`,
      `pid ${response.pid}, ${response.runtime}, version ${response.version}, incarnation ${response.incarnation}`,
    ];
    if (response.problem !== null) lines.push(`problem: ${response.problem}`);
    else if (reserve?.alone) lines.push(`cut off: ${reserve.left.map(({ event, n }) => `${n} of ${event}`).join(', ')} left here`);
    else if (response.notSelling !== null) lines.push(`not selling: ${response.notSelling}`);
    lines.push(
      ...reserves.map((reserve) => formatReserve(reserve, response)),
      ...(response.heldBack ?? []).map((heldBack) => formatFrozen(heldBack, response)),
      ...(response.withheld ?? []).map((group) => formatWithheld(group, response)),
    );
    if (reserve?.unreported.length) lines.push(`sales not yet reported: ${reserve.unreported.length}`);
    if (reserve?.scans) lines.push(`scans not yet reported: ${reserve.scans}`);
    for (const lostKiosk of response.lost)
      lines.push(`kiosk ${lostKiosk} has lost its data, and gets its vote back once it has loaded the log`);
    for (const { kiosk: newcomer, awaited } of response.awaitingVote ?? [])
      lines.push(`kiosk ${newcomer} gets its vote once kiosk ${awaited.join(', ')} is switched on or retired`);
    for (const warning of response.warnings) lines.push(`warning: ${warning}`);
    for (const { needsAttention, at, text } of response.incidents ?? [])
      if (needsAttention) lines.push(`incident at kiosk ${at.join(', ')}: ${text}`);
    return lines.join('\n');
  },
} as const satisfies CommandWords;
