import { currentSettings } from '../../api/useSettings';

/** The notes of each sound, in Hz. They rise for success, fall for a refusal, and alternate for an invalid ticket. */
const FREQUENCIES_HZ = { good: [660, 880], refused: [330, 220], wrongTicket: [620, 440, 620, 440] } as const;
const NOTE_SECONDS = 0.12;
const VOLUME = 0.15;

let audioContext: AudioContext | null = null;
let activeNoteCount = 0;

/** Plays a sound, if sounds are on, so that the clerk knows the outcome without looking at the screen. */
export function playSound(sound: keyof typeof FREQUENCIES_HZ): void {
  if (!currentSettings().sound) return;
  audioContext ??= new AudioContext();
  void audioContext.resume();
  for (const [index, frequency] of FREQUENCIES_HZ[sound].entries()) {
    const startTime = audioContext.currentTime + index * NOTE_SECONDS;
    const note = new OscillatorNode(audioContext, { frequency, type: 'triangle' });
    const volume = new GainNode(audioContext, { gain: VOLUME });
    volume.gain.setTargetAtTime(0, startTime + NOTE_SECONDS / 2, NOTE_SECONDS / 4);
    note.connect(volume).connect(audioContext.destination);
    note.start(startTime);
    note.stop(startTime + 2 * NOTE_SECONDS);
    activeNoteCount += 1;
    // Suspend the audio context after the last note, because a running context uses CPU in two processes even when it is silent.
    note.onended = () => {
      activeNoteCount -= 1;
      if (activeNoteCount === 0) void audioContext?.suspend();
    };
  }
}
