// Resolves with the time (ms since 1970) at which the kiosk's page showed its clerks, and said that the kiosk can sell.
new Promise((resolve) => {
  const check = () => {
    if (document.querySelector('.sign-in') && document.querySelector('[data-testid="majority-bar"][data-connection="selling"]'))
      requestAnimationFrame(() => resolve(performance.timeOrigin + performance.now()));
  };
  new MutationObserver(check).observe(document, { subtree: true, childList: true, attributes: true });
  check();
});
