import { EventEmitter } from 'node:events';
import type { Socket } from 'node:net';
import { describe, expect, it } from 'vitest';
import { ConnectionLimiter } from './connectionLimiter';
import { ADDRESSES_MAX, HANDSHAKES_BURST, HANDSHAKES_PER_SECOND, STRANGERS_MAX, STRANGERS_PER_ADDRESS } from './settings';

let port = 1_000;

class Caller extends EventEmitter {
  readonly remotePort = ++port;
  destroyed = false;
  constructor(readonly remoteAddress: string) {
    super();
  }
  destroy(): void {
    if (this.destroyed) return;
    this.destroyed = true;
    this.emit('close');
  }
}

function gateAt() {
  const clock = { now: 0 };
  const floods: string[] = [];
  const gate = new ConnectionLimiter(
    () => clock.now,
    (address) => floods.push(address),
  );
  const call = (address = '10.0.0.1') => {
    const caller = new Caller(address);
    gate.admit(caller as unknown as Socket);
    return caller;
  };
  const speak = (caller: Caller) => gate.startHandshake(caller as unknown as Socket);
  return { gate, clock, floods, call, speak };
}

describe('the gate before TLS', () => {
  it('closes the oldest stranger for a new one, silent ones first', () => {
    const { gate, floods, call, speak } = gateAt();
    const calls = Array.from({ length: STRANGERS_PER_ADDRESS }, () => call());
    expect(speak(calls[0]!)).toBe(true);
    call();
    call();
    expect(calls.map(({ destroyed }) => destroyed).indexOf(false)).toBe(0);
    expect(calls.filter(({ destroyed }) => destroyed)).toEqual([calls[1], calls[2]]);
    expect(floods).toEqual(['10.0.0.1', '10.0.0.1']);
    expect(call('10.0.0.2').destroyed).toBe(false);
    expect(gate.size).toBe(STRANGERS_PER_ADDRESS + 1);
  });

  it('limits the handshakes per second of one address after a burst; silent connections cost none', () => {
    const { clock, call, speak } = gateAt();
    for (let turn = 0; turn < 5 * HANDSHAKES_BURST; turn += 1) call().destroy();
    const burst = () => {
      // The loop is bounded, so that the test fails instead of hanging if the limiter never refuses.
      const spoken = Array.from({ length: 2 * HANDSHAKES_BURST }, () => {
        const caller = call();
        const may = speak(caller);
        expect(caller.destroyed).toBe(!may);
        caller.destroy();
        return may;
      });
      return spoken.filter((may) => may).length;
    };
    expect(burst()).toBe(HANDSHAKES_BURST);
    clock.now += 1_000;
    expect(burst()).toBe(HANDSHAKES_PER_SECOND);
    clock.now += 1_000_000;
    expect(burst()).toBe(HANDSHAKES_BURST);
  });

  it('reserves places for addresses of the site that strangers cannot take', () => {
    const { gate, call, speak } = gateAt();
    gate.reserve('10.0.0.1');
    // A dual-stack socket reports an IPv4 address in this form.
    const own = call('::ffff:10.0.0.1');
    expect(speak(own)).toBe(true);
    const strangers = Array.from({ length: 3 * STRANGERS_MAX }, (_, index) => call(`10.0.1.${index}`));
    for (const stranger of strangers) if (!stranger.destroyed) speak(stranger);
    for (let index = 0; index < STRANGERS_MAX; index += 1) speak(call(`10.0.2.${index}`));
    expect(own.destroyed).toBe(false);
    expect(gate.size).toBe(STRANGERS_MAX + 1);
    gate.proved(own as unknown as Socket);
    expect(gate.size).toBe(STRANGERS_MAX);
  });

  it('lets a kiosk with a certificate call again at once, any number of times', () => {
    const { gate, call, speak } = gateAt();
    for (let turn = 0; turn < 5 * HANDSHAKES_BURST; turn += 1) {
      const caller = call();
      expect(speak(caller)).toBe(true);
      gate.proved(caller as unknown as Socket);
      caller.destroy();
    }
  });

  it('remembers a bounded number of addresses', () => {
    const { gate, call, speak } = gateAt();
    for (let index = 0; index < 4 * ADDRESSES_MAX; index += 1) {
      const caller = call(`10.${index >> 16}.${(index >> 8) & 255}.${index & 255}`);
      speak(caller);
      gate.proved(caller as unknown as Socket);
    }
    const { allowances, site } = gate as unknown as Record<'allowances' | 'site', { readonly size: number }>;
    expect([allowances.size, site.size, gate.size]).toEqual([ADDRESSES_MAX, ADDRESSES_MAX, 0]);
  });
});
