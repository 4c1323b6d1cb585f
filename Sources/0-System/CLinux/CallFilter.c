// The sandbox's seccomp filter. It blocks only what namespaces and Landlock leave open.
#define _GNU_SOURCE
#include "AfterFork.h"

#include <errno.h>
#include <linux/audit.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <sched.h>
#include <stddef.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/syscall.h>

#if defined(__x86_64__)
#define ARCHITECTURE AUDIT_ARCH_X86_64
#elif defined(__aarch64__)
#define ARCHITECTURE AUDIT_ARCH_AARCH64
#else
#error "name this architecture's AUDIT_ARCH value"
#endif

#define LOAD(field) BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, field))
#define RETURN(verdict) BPF_STMT(BPF_RET | BPF_K, (verdict))
#define ALLOW RETURN(SECCOMP_RET_ALLOW)
#define REFUSE(error) RETURN(SECCOMP_RET_ERRNO | (error))
// Runs the next `count` instructions only if the test holds.
#define IF(test, value, count) BPF_JUMP(BPF_JMP | (test) | BPF_K, (value), 0, (count))

int carillon_filter_calls(bool refuses_unix_sockets) {
  uint32_t unix_verdict = refuses_unix_sockets ? SECCOMP_RET_ERRNO | EACCES : SECCOMP_RET_ALLOW;
  struct sock_filter code[] = {
      // System calls of 32-bit programs have different numbers.
      LOAD(arch), BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, ARCHITECTURE, 1, 0), REFUSE(ENOSYS),
      LOAD(nr), IF(BPF_JGE, 0x40000000, 1), REFUSE(ENOSYS),
      // A filter cannot inspect what these two calls do. Programs fall back to the older calls.
      IF(BPF_JEQ, SYS_io_uring_setup, 1), REFUSE(ENOSYS),
      IF(BPF_JEQ, SYS_clone3, 1), REFUSE(ENOSYS),
      // The keyrings belong to the worker.
      IF(BPF_JEQ, SYS_keyctl, 1), REFUSE(ENOSYS),
      IF(BPF_JEQ, SYS_add_key, 1), REFUSE(ENOSYS),
      IF(BPF_JEQ, SYS_request_key, 1), REFUSE(ENOSYS),
      // A new user namespace would grant capabilities.
      IF(BPF_JEQ, SYS_clone, 4), LOAD(args[0]), IF(BPF_JSET, CLONE_NEWUSER, 1), REFUSE(EPERM), ALLOW,
      IF(BPF_JEQ, SYS_unshare, 4), LOAD(args[0]), IF(BPF_JSET, CLONE_NEWUSER, 1), REFUSE(EPERM), ALLOW,
      // Sockets to a hypervisor ignore network namespaces.
      IF(BPF_JEQ, SYS_socket, 6), LOAD(args[0]),
      IF(BPF_JEQ, AF_VSOCK, 1), REFUSE(EACCES),
      IF(BPF_JEQ, AF_UNIX, 1), RETURN(unix_verdict), ALLOW,
      // Either socket of a datagram pair can send to any address. SOCK_RAW has this bit too.
      IF(BPF_JEQ, SYS_socketpair, 3), LOAD(args[1]), IF(BPF_JSET, SOCK_DGRAM, 1), RETURN(unix_verdict),
      ALLOW,
  };
  struct sock_fprog program = {sizeof code / sizeof *code, code};
  return prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &program, 0, 0);
}
