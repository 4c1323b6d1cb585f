import CLinux
import Glibc

/// How the log is written.
public enum LogFormat: String, CaseIterable, Sendable {
  /// `journal` if standard error is the journal's stream, else `text`.
  case auto
  case text
  case json
  case journal

  /// Whether `descriptor` is the stream that `variable`, the value of JOURNAL_STREAM, names by device
  /// and inode. The variable alone proves nothing: a program whose output was redirected inherits it
  /// too (systemd.exec(5)).
  static func isJournal(_ descriptor: Int32, variable: String?) -> Bool {
    var file = carillon_file_t()
    guard let variable, unsafe carillon_opened_file(descriptor, &file) == 0 else { return false }
    return variable == "\(file.device):\(file.inode)"
  }
}
