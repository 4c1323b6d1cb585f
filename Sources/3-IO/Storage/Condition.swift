import CLinux
import Glibc

/// A mutex and a condition variable, for a queue between the event loop and a thread. A signal that
/// no thread waits for costs no system call.
///
/// `@safe` and `@unchecked` are justified because both allocations live as long as the object, and
/// only the pthread calls use them.
@safe final class Condition: @unchecked Sendable {
  private let mutex: UnsafeMutablePointer<pthread_mutex_t>
  private let condition: UnsafeMutablePointer<pthread_cond_t>

  init() {
    unsafe mutex = .allocate(capacity: 1)
    unsafe condition = .allocate(capacity: 1)
    unsafe mutex.initialize(to: pthread_mutex_t())
    unsafe condition.initialize(to: pthread_cond_t())
    // With default attributes, these calls always return 0 in glibc.
    _ = unsafe pthread_mutex_init(mutex, nil)
    var attributes = pthread_condattr_t()
    _ = unsafe pthread_condattr_init(&attributes)
    _ = unsafe pthread_condattr_setclock(&attributes, CLOCK_MONOTONIC)
    _ = unsafe pthread_cond_init(condition, &attributes)
    _ = unsafe pthread_condattr_destroy(&attributes)
  }

  deinit {
    _ = unsafe pthread_cond_destroy(condition)
    _ = unsafe pthread_mutex_destroy(mutex)
    unsafe condition.deallocate()
    unsafe mutex.deallocate()
  }

  // A default mutex cannot fail when it is used correctly. Only error-checking mutexes return
  // EDEADLK and EPERM.
  func lock() { _ = unsafe pthread_mutex_lock(mutex) }
  func unlock() { _ = unsafe pthread_mutex_unlock(mutex) }
  func signal() { _ = unsafe pthread_cond_signal(condition) }
  func broadcast() { _ = unsafe pthread_cond_broadcast(condition) }

  /// Waits for a signal. The lock must be held, and the thread may wake up spuriously.
  func wait() { _ = unsafe pthread_cond_wait(condition, mutex) }

  /// Monotonic time, accurate to a few milliseconds.
  static var monotonicMilliseconds: Int {
    var time = timespec()
    _ = unsafe clock_gettime(CLOCK_MONOTONIC_COARSE, &time)
    return time.tv_sec * 1_000 + time.tv_nsec / 1_000_000
  }

  /// Like `wait()`, but returns false if the timeout expires.
  func wait(milliseconds: Int) -> Bool {
    var time = timespec()
    _ = unsafe clock_gettime(CLOCK_MONOTONIC, &time)
    let nanoseconds = time.tv_nsec + (milliseconds % 1_000) * 1_000_000
    time.tv_sec += milliseconds / 1_000 + nanoseconds / 1_000_000_000
    time.tv_nsec = nanoseconds % 1_000_000_000
    // The result is either 0 or ETIMEDOUT.
    return unsafe pthread_cond_timedwait(condition, mutex, &time) == 0
  }
}

/// An operating system thread, which must be joined exactly once.
struct SystemThread: Sendable {
  private let handle: pthread_t

  /// The argument that is passed to the new thread.
  private final class Start {
    let name: String
    let body: @Sendable () -> Void
    init(name: String, body: @escaping @Sendable () -> Void) {
      self.name = name
      self.body = body
    }
  }

  /// Starts a thread. `top -H` shows up to 15 bytes of `name`.
  init(name: String, _ body: @escaping @Sendable () -> Void) throws(StorageError) {
    let start = Start(name: String(name.prefix(15)), body: body)
    let box = unsafe Unmanaged.passRetained(start)
    var thread = pthread_t()
    let result = unsafe pthread_create(
      &thread, nil,
      { argument in
        guard let argument = unsafe argument else { return nil }
        let start = unsafe Unmanaged<Start>.fromOpaque(argument).takeRetainedValue()
        unsafe carillon_name_thread(start.name)
        start.body()
        return nil
      }, unsafe box.toOpaque())
    guard result == 0 else {
      unsafe box.release()
      // EAGAIN means that there are too many threads.
      throw System.failure("cannot start the thread \(name)", "", result)
    }
    handle = thread
  }

  /// Waits for the thread to end. Must be called only once, and not on the thread itself.
  func join() { _ = pthread_join(handle, nil) }
}
