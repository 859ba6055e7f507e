// Resolves with the time (ms since 1970) at which the kiosk's page showed that it was ready to sell. To confirm that, the script
// immediately sells a ticket, and only resolves if the sale succeeds.
new Promise((resolve, reject) => {
  const TIMEOUT_MS = 30_000;
  const find = (selector) => document.querySelector(selector);
  let step = 'wait';
  let readyAt = 0;
  setTimeout(() => reject(new Error(`no sale at step "${step}". The page shows:\n${document.body.textContent}`)), TIMEOUT_MS);
  const advance = () => {
    const price = find('.categories .choice:enabled');
    if (step === 'wait' && price !== null && find('[data-testid="majority-bar"]')?.dataset.connection === 'selling') {
      step = 'draw';
      requestAnimationFrame(() => {
        const { port1, port2 } = new MessageChannel();
        port1.onmessage = () => {
          readyAt = performance.timeOrigin + performance.now();
          step = 'choose';
          price.click();
        };
        port2.postMessage(null);
      });
    } else if (step === 'choose' && find('.sell-button')?.disabled === false) {
      step = 'sell';
      find('.sell-button').click();
    } else if (step === 'sell' && find('[data-testid="result"]')?.dataset.state === 'sold') {
      step = 'sold';
      observer.disconnect();
      resolve(readyAt);
    }
  };
  const observer = new MutationObserver(advance);
  observer.observe(document, { subtree: true, childList: true, attributes: true });
  advance();
});
