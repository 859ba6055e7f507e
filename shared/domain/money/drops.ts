/** The command version from which a safe drop is its own kind of cash movement. */
export const DROP_VERSION = 4;
