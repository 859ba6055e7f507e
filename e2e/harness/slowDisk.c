// A library for LD_PRELOAD that delays fsync and fdatasync. The file $SLOW_DISK_FILE holds the delay in ms. See slowDisk.ts.
#define _GNU_SOURCE
#include <stdio.h>
#include <stdlib.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

#define POLL_US 10000

static double read_delay_ms(void) {
  const char *name = getenv("SLOW_DISK_FILE");
  FILE *file = name == NULL ? NULL : fopen(name, "re");
  if (file == NULL) return 0;
  // %lf also reads "Infinity".
  double ms;
  if (fscanf(file, "%lf", &ms) != 1) ms = 0;
  fclose(file);
  return ms;
}

static double now_ms(void) {
  struct timespec now;
  clock_gettime(CLOCK_MONOTONIC, &now);
  return now.tv_sec * 1e3 + now.tv_nsec / 1e6;
}

// The delay is read again and again, so that a call that hangs returns once the disk is repaired.
static int call_late(long call, int fd) {
  for (double start = now_ms(); now_ms() - start < read_delay_ms();) usleep(POLL_US);
  return syscall(call, fd);
}

int fsync(int fd) { return call_late(SYS_fsync, fd); }

int fdatasync(int fd) { return call_late(SYS_fdatasync, fd); }
