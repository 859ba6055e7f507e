// The part of `errors.ts` about backups, restores and starting over.

export const backupErrors = {
  backup_unreadable: () => "this is not a backup, or it can't be read: check that the drive is plugged in, or choose another one",
  backup_code_wrong: () =>
    'this code does not open the backup: enter the backup code from the emergency sheet that was current when the backup was made',
  backup_folder_unknown: (folder: string) => `there is no folder or drive ${folder}: plug the drive in, or enter a folder's full path`,
  backup_target_missing: () => 'the drive or folder for the backups is not there: plug the drive in, or choose another place',
  backup_target_full: () => 'the drive for the backups is full: delete other files from it, or choose a larger one',
  backup_target_unwritable: (code: string) =>
    `the drive or folder for the backups can't be written to (${code}): check that it is not write-protected, or choose another place`,
  backup_target_silent: () => 'a drive does not respond: unplug it and plug it in again, or choose another place',
  backup_read_back_wrong: () => 'the backup was damaged when it was read back: the drive may be failing, so choose another one',
  backup_crashed: (code: string) => `the program that makes backups has crashed (${code}): try again, or make the backups at another kiosk`,
  sheet_needs_printer: () => 'this kiosk has no printer: choose one on the Printing screen, or copy the sheet by hand',
  restored_elsewhere: (address: string) =>
    `the site may have been restored at ${address}; the same tickets could then be sold there and here. Anybody can claim that, so this kiosk sells on. If that machine is yours, keep one side, usually the one with more kiosks, and let every machine of the other side start over`,
  restore_heard_of: (kiosk: number) =>
    `the site may have been restored on another machine; the same tickets could then be sold there and here. Read the message at kiosk ${kiosk}, which has the address and says what to do`,
  start_over_running: (kiosk: number) => `kiosk ${kiosk} is still running; stop it, then start over`,
  start_over_no_majority: () =>
    'too few kiosks of the site are connected; start the others. If the site needs this kiosk for its majority, start it again and retire it first',
  start_over_needed: () => 'the site would lose its majority without this kiosk; start its other kiosks, or add one, then try again',
  start_over_too_large: (folder: string) =>
    `the data in ${folder} are too large to hand in; move that folder to a kiosk of the site and import it there, then start over`,
  start_over_not_handed_in: () =>
    "the site has not taken all of this machine's data, or no manager has answered, so this machine keeps them; start over again",
  start_over_not_retired: () => "the site can't retire this kiosk just now, so this machine keeps its data; try again in a moment",
  start_over_interrupted: () =>
    'starting over was interrupted. This machine keeps its data, but the site may have retired it; get a new code with "Add kiosk", and start over again',
  nothing_handed_in: () => 'no machine is waiting for an answer about its data; wait until one starts over with this kiosk’s code',
} as const;
