// slowDisk FILE PROGRAM [ARG...] execs a program whose fsync and fdatasync calls wait for as many ms as FILE says. See slowDisk.ts.
//
// A seccomp filter hands these calls to a helper process, which lets each one continue when it is due: see seccomp_unotify(2). LD_PRELOAD
// would miss programs that bypass the C library, such as etcd.
#define _GNU_SOURCE
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <poll.h>
#include <signal.h>
#include <stddef.h>
#include <stdio.h>
#include <sys/ioctl.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

#define POLL_MS 10
#define CALLS_MAX 256

static double read_delay_ms(const char *name) {
  FILE *file = fopen(name, "r");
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

// Returns the descriptor on which the calls arrive, or -1.
static int intercept_syncs(void) {
  struct sock_filter filter[] = {
      BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, nr)),
      BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SYS_fsync, 2, 0),
      BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SYS_fdatasync, 1, 0),
      BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW),
      BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_USER_NOTIF),
  };
  struct sock_fprog program = {sizeof filter / sizeof *filter, filter};
  if (prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) != 0) return -1;
  return syscall(SYS_seccomp, SECCOMP_SET_MODE_FILTER, SECCOMP_FILTER_FLAG_NEW_LISTENER | SECCOMP_FILTER_FLAG_SPEC_ALLOW, &program);
}

// The delay is read again and again, so that a call that hangs returns once the disk is repaired.
static void delay_calls(int listener, const char *delay_file) {
  struct { __u64 id; double since; } calls[CALLS_MAX];
  double wait_ms = POLL_MS;
  for (int count = 0;;) {
    struct pollfd waiting = {listener, count < CALLS_MAX ? POLLIN : 0, 0};
    ppoll(&waiting, 1, count == 0 ? NULL : &(struct timespec){0, wait_ms * 1e6}, NULL);
    if (waiting.revents & POLLHUP) return;
    struct seccomp_notif call = {0};
    if ((waiting.revents & POLLIN) && ioctl(listener, SECCOMP_IOCTL_NOTIF_RECV, &call) == 0) {
      calls[count].id = call.id;
      calls[count++].since = now_ms();
    }
    double due = now_ms() - read_delay_ms(delay_file);
    for (int index = count - 1; index >= 0; index--) {
      struct seccomp_notif_resp response = {.id = calls[index].id, .flags = SECCOMP_USER_NOTIF_FLAG_CONTINUE};
      if (calls[index].since <= due) ioctl(listener, SECCOMP_IOCTL_NOTIF_SEND, &response);
      // A call that a signal has interrupted is invalid, and arrives again.
      else if (ioctl(listener, SECCOMP_IOCTL_NOTIF_ID_VALID, &response.id) == 0) continue;
      calls[index] = calls[--count];
    }
    wait_ms = POLL_MS;
    for (int index = 0; index < count; index++)
      if (calls[index].since - due < wait_ms) wait_ms = calls[index].since - due;
  }
}

int main(int argc, char **argv) {
  int listener = argc < 3 ? -1 : intercept_syncs();
  pid_t program = getpid();
  pid_t helper = listener < 0 ? -1 : fork();
  if (helper == 0) {
    // The helper ends with the program, and holds none of its pipes open.
    prctl(PR_SET_PDEATHSIG, SIGKILL);
    if (getppid() != program) return 0;
    for (int fd = 0; fd < listener; fd++) close(fd);
    delay_calls(listener, argv[1]);
    return 0;
  }
  if (helper > 0) execvp(argv[2], argv + 2);
  perror("slowDisk");
  return 1;
}
