// The parts of *Add kiosk* that say what a vote costs. Two voters stop if either is off, so a site should go from one voter to three.

import type { KioskSummary, KioskView } from '../../../shared/api/service';
import { MEMBERS_MAX } from '../../../shared/constants';
import { isMember, isNonVoter } from '../../../shared/readiness/members';
import { messages } from '../../messages';
import { Button } from '../../ui/Button';
import { List, ListRow } from '../../ui/List';
import { ChangeStatus } from '../ChangeStatus';
import { useMembershipChange } from '../useMembershipChange';
import { FlowDialog, useFlow, Warning } from './FlowDialog';
import { describeKiosk } from './flow';

/** Counts the kiosks that have a vote or are about to get one, and lists the others. */
function divideByVote({ kiosks }: KioskView): { voterCount: number; nonVoters: KioskSummary[] } {
  return {
    voterCount: kiosks.filter((kiosk) => isMember(kiosk) || kiosk.isJoining).length,
    nonVoters: kiosks.filter((kiosk) => isNonVoter(kiosk) && !kiosk.isJoining),
  };
}

interface Choice {
  readonly votes: boolean;
  readonly title: string;
  readonly hint: string;
  readonly isProposed?: true;
}

/** Returns the question and its answers. A proposed answer comes first. */
function listChoices(view: KioskView): { question: string; choices: readonly Choice[] } {
  const { question, alwaysOn, sometimesOff, second } = messages.flows.add;
  const { voterCount, nonVoters } = divideByVote(view);
  if (voterCount === 1 && nonVoters.length === 0) {
    const [vote, noVote] = [
      { votes: true, ...second.vote },
      { votes: false, ...second.noVote },
    ];
    // A recovered site is on its way back to three voters.
    const [proposed, other] = view.generation > 1 ? [vote, noVote] : [noVote, vote];
    return { question: second.question, choices: [{ ...proposed, isProposed: true }, other] };
  }
  const count = Math.min(voterCount + 1, MEMBERS_MAX);
  const hint = voterCount === 1 ? alwaysOn.third(nonVoters.map(describeKiosk).join(', ')) : alwaysOn.hint(count, Math.ceil(count / 2) - 1);
  return {
    question,
    choices: [
      { votes: true, title: alwaysOn.title, hint },
      { votes: false, ...sometimesOff },
    ],
  };
}

export function VoteQuestion({ onAnswer }: { onAnswer: (votes: boolean) => void }) {
  const { question, choices } = listChoices(useFlow().view);
  const proposal = <span className="chip chip-member">{messages.flows.add.proposed}</span>;
  return (
    <FlowDialog>
      <p>{question}</p>
      <List>
        {choices.map(({ votes, title, hint, isProposed }) => (
          <ListRow key={title} title={title} detail={hint} value={isProposed && proposal} onOpen={() => onAnswer(votes)} />
        ))}
      </List>
    </FlowDialog>
  );
}

/** Offers a vote to each kiosk without one, as long as the site has only two voters. */
export function ThirdVoteOffer() {
  const { view, approval } = useFlow();
  const change = useMembershipChange(true);
  const { voterCount, nonVoters } = divideByVote(view);
  const isOffered = voterCount === 2 && nonVoters.length > 0 && change.state.kind !== 'working';
  return (
    <>
      {isOffered && <Warning text={messages.flows.add.thirdVote} />}
      {isOffered && (
        <div className="cluster">
          {nonVoters.map((kiosk) => (
            <Button key={kiosk.id} onClick={() => change.run({ op: 'add_kiosk', kiosk: kiosk.id }, approval)}>
              {messages.flows.add.giveVote(describeKiosk(kiosk))}
            </Button>
          ))}
        </div>
      )}
      <ChangeStatus change={change} />
    </>
  );
}
