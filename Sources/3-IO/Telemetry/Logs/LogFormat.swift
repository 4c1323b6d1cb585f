import CLinux
import Glibc

/// The output format of the log.
public enum LogFormat: String, CaseIterable, Sendable {
  /// Uses `journal` if standard error is connected to the journal, and otherwise `text`.
  case auto
  case text
  case json
  case journal

  /// Whether `descriptor` is the stream whose device and inode are given in `variable`, the value
  /// of JOURNAL_STREAM. The variable alone is not enough, because a program whose output was
  /// redirected inherits it too (systemd.exec(5)).
  static func isJournal(_ descriptor: Int32, variable: String?) -> Bool {
    var file = carillon_file_t()
    guard let variable, unsafe carillon_opened_file(descriptor, &file) == 0 else { return false }
    return variable == "\(file.device):\(file.inode)"
  }
}
