import { QueryClientProvider } from '@tanstack/react-query';
import { act, cleanup, fireEvent, type RenderResult, render as renderInDom, within } from '@testing-library/react/pure';
import { userEvent } from '@testing-library/user-event';
import type { ReactNode } from 'react';
import { PRELOADED_ROUTES, queryClient, routeQuery } from '../api/queries';
import { applySettings } from '../api/useSettings';
import { KioskIdContext } from '../ui/errors';
import { type Answers, kiosk } from './bridge';
import { front, takeSounds } from './browser';
import { control } from './find';

/** Each function here resolves once the page has shown all answers that the fake kiosk gives at once, so tests need not poll. */

function Providers({ children }: { children: ReactNode }) {
  return (
    <KioskIdContext.Provider value={1}>
      <QueryClientProvider client={queryClient}>{children}</QueryClientProvider>
    </KioskIdContext.Provider>
  );
}

/** Renders a component as frame/main.tsx would, with the view and the settings loaded. */
export async function render(component: ReactNode, answers: Answers = {}): Promise<RenderResult> {
  kiosk.answer(answers);
  await Promise.all(PRELOADED_ROUTES.map((route) => queryClient.prefetchQuery(routeQuery(route))));
  applySettings();
  const result = renderInDom(component, { wrapper: Providers });
  await act(async () => {});
  return result;
}

/** Taps controls, one after the other. For their names, see `control`. */
export async function tap(...targets: (string | RegExp | HTMLElement)[]): Promise<void> {
  for (const target of targets) {
    const element = target instanceof HTMLElement ? target : control(target);
    fireEvent.pointerDown(element);
    fireEvent.pointerUp(element);
    await act(async () => element.click());
  }
}

/** Presses keys, in the notation of user-event: `12{Enter}`. */
export async function press(keys: string): Promise<void> {
  await userEvent.keyboard(keys, { delay: null });
  await act(async () => {});
}

/** Replaces the value of the field that has this label. */
export async function fill(label: string | RegExp, value: string): Promise<void> {
  const field = within(front()).getByLabelText(label, { selector: 'input, select, textarea' });
  await act(async () => fireEvent.change(field, { target: { value } }));
}

/** Runs after each test. A generated test also calls it after each case. */
export function cleanUp(): void {
  cleanup();
  queryClient.clear();
  applySettings();
  kiosk.reset();
  takeSounds();
  localStorage.clear();
  sessionStorage.clear();
}
