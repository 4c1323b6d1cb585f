// Writes the stacks of all threads when the process crashes. The heap may be damaged by then, so
// nothing here allocates memory or takes a lock of the C library's streams.
#define _GNU_SOURCE
#include <dirent.h>
#include <execinfo.h>
#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "include/CLinux.h"

enum { MAX_FRAMES = 64, THREAD_WAIT_MILLISECONDS = 2000, REPORT_SECONDS = 5 };

static char abort_prefix[16];
static char abort_sentence[512];
static int32_t abort_status;

static atomic_int crash_signal;
static atomic_int written_stacks;
// The crashed thread holds this lock from the start, so that its stack comes first.
static atomic_int is_writing = 1;

static void put(const char *text) {
  ssize_t ignored = write(STDERR_FILENO, text, strlen(text));
  (void)ignored;
}

static void write_stack(const char *note) {
  char name[16] = {0};
  prctl(PR_GET_NAME, name);
  put("Thread \"");
  put(name);
  put(note);
  void *frames[MAX_FRAMES];
  backtrace_symbols_fd(frames, backtrace(frames, MAX_FRAMES), STDERR_FILENO);
  is_writing = 0;
}

// Never returns, because no thread may continue its work after a crash.
static void on_stack_request(int number) {
  (void)number;
  while (atomic_exchange(&is_writing, 1)) poll(NULL, 0, 1);
  write_stack("\":\n");
  written_stacks++;
  for (;;) pause();
}

// Returns the number of threads that were asked. SIGPROF is one of the few signals that the threads of
// libdispatch do not block.
static int request_stacks(void) {
  signal(SIGPROF, on_stack_request);
  int tasks = open("/proc/self/task", O_RDONLY | O_DIRECTORY | O_CLOEXEC);
  int count = 0;
  _Alignas(struct dirent64) char entries[2048];
  for (long size; (size = syscall(SYS_getdents64, tasks, entries, sizeof entries)) > 0;) {
    for (long offset = 0; offset < size;) {
      const struct dirent64 *entry = (const struct dirent64 *)(entries + offset);
      offset += entry->d_reclen;
      int thread = atoi(entry->d_name);
      if (thread == 0 || thread == syscall(SYS_gettid)) continue;
      if (syscall(SYS_tgkill, getpid(), thread, SIGPROF) == 0) count++;
    }
  }
  return count;
}

// Ends the process as the signal of the crash would have without a handler.
static void die(int ignored) {
  (void)ignored;
  sigset_t signals;
  sigemptyset(&signals);
  sigaddset(&signals, crash_signal);
  signal(crash_signal, SIG_DFL);
  sigprocmask(SIG_UNBLOCK, &signals, NULL);
  raise(crash_signal);
  // The first process of a container survives its own signals.
  _exit(128 + crash_signal);
}

static void on_crash(int number) {
  int none = 0;
  if (!atomic_compare_exchange_strong(&crash_signal, &none, number)) {
    for (;;) pause();
  }
  // Standard error may be a full pipe, and unwinding may need a lock that a stopped thread holds.
  sigset_t timeout;
  sigemptyset(&timeout);
  sigaddset(&timeout, SIGALRM);
  signal(SIGALRM, die);
  sigprocmask(SIG_UNBLOCK, &timeout, NULL);
  alarm(REPORT_SECONDS);
  // The other threads stop first, so that their stacks still show the other side of a race.
  int others = request_stacks();
  const char digits[] = {(char)('0' + number / 10), (char)('0' + number % 10), 0};
  put("\n*** Program crashed: signal ");
  put(digits + (number < 10));
  put(" ***\n");
  write_stack("\" crashed:\n");
  for (int waited = 0; written_stacks < others && waited < THREAD_WAIT_MILLISECONDS; waited++) {
    poll(NULL, 0, 1);
  }
  die(0);
}

void carillon_report_crashes(void) {
  // The first call loads the unwinder, which is not safe in a signal handler.
  void *frame;
  backtrace(&frame, 1);
  const int numbers[] = {SIGSEGV, SIGBUS, SIGILL, SIGFPE, SIGTRAP, SIGABRT};
  for (size_t index = 0; index < sizeof numbers / sizeof *numbers; index++) {
    struct sigaction current;
    if (sigaction(numbers[index], NULL, &current) == 0 && current.sa_handler == SIG_DFL) {
      struct sigaction action = {.sa_handler = on_crash, .sa_flags = SA_ONSTACK | SA_RESTART};
      sigaction(numbers[index], &action, NULL);
    }
  }
}

void carillon_report_stack_overflow(void) {
  static _Thread_local stack_t stack;
  if (stack.ss_sp) return;
  stack = (stack_t){.ss_sp = malloc(128 << 10), .ss_size = 128 << 10};
  if (stack.ss_sp) sigaltstack(&stack, NULL);
}

static void on_abort(int number) {
  char name[16] = {0};
  prctl(PR_GET_NAME, name);
  if (strncmp(name, abort_prefix, strlen(abort_prefix)) == 0) {
    put(abort_sentence);
    _exit(abort_status);
  }
  on_crash(number);
}

void carillon_explain_aborts(const char *prefix, const char *sentence, int32_t status) {
  strncpy(abort_prefix, prefix, sizeof abort_prefix - 1);
  strncpy(abort_sentence, sentence, sizeof abort_sentence - 1);
  abort_status = status;
  signal(SIGABRT, on_abort);
}
