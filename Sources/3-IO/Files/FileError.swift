import Glibc

/// A failed file operation. Callers word the message, because only they know the file's purpose.
package struct FileError: Error, Equatable {
  /// The failed step. The raw value completes the sentence "PATH cannot be …".
  package enum Step: String, Sendable {
    case read, written, synced, replaced
  }

  package let step: Step
  /// The path of the file, which is empty if the caller passed only a descriptor.
  package let path: String
  /// The value of `errno`.
  package let code: Int32

  init(_ step: Step, _ path: String, code: Int32 = errno) {
    self.step = step
    self.path = path
    self.code = code
  }

  package var isMissing: Bool { code == ENOENT }

  /// Whether a read failed because the file is larger than the caller's limit.
  package var isTooLarge: Bool { step == .read && code == EFBIG }

  /// The system's description of `code`, such as "Permission denied".
  package var reason: String { unsafe String(cString: strerror(code)) }
}
