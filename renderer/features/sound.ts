import { currentSettings } from '../api/useSettings';

/** The frequencies of each sound in Hz, in order: rising for success, falling for a refusal, and alternating for an invalid ticket. */
const NOTES = { good: [660, 880], refused: [330, 220], wrongTicket: [620, 440, 620, 440] } as const;
const NOTE_S = 0.12;
const VOLUME = 0.15;

let audio: AudioContext | null = null;
/** The notes that have not ended yet. */
let playing = 0;

/** Plays a sound, if sounds are on, so that the clerk knows the outcome without looking at the screen. */
export function play(sound: keyof typeof NOTES): void {
  if (!currentSettings().sound) return;
  audio ??= new AudioContext();
  void audio.resume();
  for (const [index, frequency] of NOTES[sound].entries()) {
    const from = audio.currentTime + index * NOTE_S;
    const note = new OscillatorNode(audio, { frequency, type: 'triangle' });
    const volume = new GainNode(audio, { gain: VOLUME });
    volume.gain.setTargetAtTime(0, from + NOTE_S / 2, NOTE_S / 4);
    note.connect(volume).connect(audio.destination);
    note.start(from);
    note.stop(from + 2 * NOTE_S);
    playing += 1;
    // Suspend the context when it is idle, because even silence keeps two processes busy.
    note.onended = () => {
      playing -= 1;
      if (playing === 0) void audio?.suspend();
    };
  }
}
