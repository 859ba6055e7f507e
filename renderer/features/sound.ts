import { currentSettings } from '../api/useSettings';

/** The frequencies of each sound in Hz, in order: rising for success, falling for a refusal, and alternating for an invalid ticket. */
const NOTES = { good: [660, 880], refused: [330, 220], wrongTicket: [620, 440, 620, 440] } as const;
const NOTE_SECONDS = 0.12;
const VOLUME = 0.15;

let audio: AudioContext | null = null;
let activeNotes = 0;

/** Plays a sound, if sounds are on, so that the clerk knows the outcome without looking at the screen. */
export function play(sound: keyof typeof NOTES): void {
  if (!currentSettings().sound) return;
  audio ??= new AudioContext();
  void audio.resume();
  for (const [index, frequency] of NOTES[sound].entries()) {
    const startTime = audio.currentTime + index * NOTE_SECONDS;
    const note = new OscillatorNode(audio, { frequency, type: 'triangle' });
    const volume = new GainNode(audio, { gain: VOLUME });
    volume.gain.setTargetAtTime(0, startTime + NOTE_SECONDS / 2, NOTE_SECONDS / 4);
    note.connect(volume).connect(audio.destination);
    note.start(startTime);
    note.stop(startTime + 2 * NOTE_SECONDS);
    activeNotes += 1;
    // Suspend the audio context after the last note, because a running context uses CPU in two processes even when it is silent.
    note.onended = () => {
      activeNotes -= 1;
      if (activeNotes === 0) void audio?.suspend();
    };
  }
}
