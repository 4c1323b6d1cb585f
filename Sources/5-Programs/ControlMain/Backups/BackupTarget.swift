internal import Control
internal import Files
internal import Recovery
internal import Units

/// The destination of `snapshot save`: a file, or standard output for `-`.
enum BackupTarget {
  case file(BackupDownload)
  case output(BackupStream)

  init(path: String, replaces: Bool) throws(Problem) {
    guard path == "-" else {
      self = .file(
        try offline { () throws(RecoveryFailure) in
          try BackupDownload(path: path, replaces: replaces)
        })
      return
    }
    guard !Terminal.isOutputTerminal else {
      throw Problem(
        "cannot write a backup to a terminal", hint: "specify a file, or redirect standard output",
        status: .usage)
    }
    self = .output(BackupStream(name: "standard output"))
  }

  /// The number of bytes written so far, which is the offset at which to resume.
  var count: UInt64 {
    switch self {
    case .file(let download): download.count
    case .output(let stream): stream.count
    }
  }

  /// Discards the bytes written so far, in order to start a new backup.
  func restart() throws(Problem) {
    guard case .file(let download) = self else {
      throw BackupTarget.incomplete("the node that was sending the backup no longer has it")
    }
    try offline { () throws(RecoveryFailure) in try download.restart() }
  }

  mutating func append(_ bytes: Bytes) throws(Problem) {
    switch self {
    case .file(let download):
      try offline { () throws(RecoveryFailure) in try download.append(bytes) }
    case .output(var stream):
      stream.append(bytes)
      self = .output(stream)
      try Terminal.printData(bytes)
    }
  }

  func finish(progress: RecoveryProgress) throws(Problem) -> BackupReport {
    switch self {
    case .file(let download):
      return try offline { () throws(RecoveryFailure) in try download.finish(progress: progress) }
    case .output(var stream):
      guard let trailer = stream.trailer else {
        throw BackupTarget.incomplete("the received backup is damaged or incomplete")
      }
      stream.append(trailer)
      try Terminal.printData(trailer)
      return try offline { () throws(RecoveryFailure) in try stream.finish() }
    }
  }

  private static func incomplete(_ why: String) -> Problem {
    Problem(
      "\(why); discard the data that was written to standard output", hint: "take the backup again",
      status: .tryAgain)
  }
}

extension Backups {
  /// Like `inspect`, but reads the backup from standard input.
  static func inspectInput() throws(Problem) -> BackupReport {
    guard !Terminal.isInputTerminal else {
      throw Problem(
        "cannot read a backup from a terminal",
        hint: "specify a file instead of '-', or redirect standard input", status: .usage)
    }
    var stream = BackupStream(name: "standard input")
    do throws(FileError) {
      while let chunk = try Files.chunk(from: 0) { stream.append(chunk) }
    } catch {
      throw Problem("cannot read standard input: \(error.reason)", status: .disk)
    }
    return try offline { () throws(RecoveryFailure) in try stream.finish() }
  }
}
