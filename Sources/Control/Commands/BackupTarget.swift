internal import Files
internal import Recovery
internal import Units

/// Where `snapshot save` writes: a file, or standard output for `-`.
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
        "a backup is not written to a terminal", hint: "name a file, or send it into a pipe",
        status: .usage)
    }
    self = .output(BackupStream(name: "standard output"))
  }

  /// Bytes written so far: the offset at which to continue.
  var count: UInt64 {
    switch self {
    case .file(let download): download.count
    case .output(let stream): stream.count
    }
  }

  /// Discards what was written, for another backup.
  func restart() throws(Problem) {
    guard case .file(let download) = self else {
      throw BackupTarget.incomplete("the node that sent the backup has lost it")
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
        throw BackupTarget.incomplete("the backup came damaged, or only in part")
      }
      stream.append(trailer)
      try Terminal.printData(trailer)
      return try offline { () throws(RecoveryFailure) in try stream.finish() }
    }
  }

  private static func incomplete(_ why: String) -> Problem {
    Problem(
      "\(why); what went to standard output is useless", hint: "take the backup again",
      status: .tryAgain)
  }
}

extension Backups {
  /// Like `inspect`, for the backup on standard input.
  static func inspectInput() throws(Problem) -> BackupReport {
    guard !Terminal.isInputTerminal else {
      throw Problem("- is standard input, which is a terminal", hint: "name a file", status: .usage)
    }
    var stream = BackupStream(name: "standard input")
    do throws(FileError) {
      while let chunk = try Files.chunk(from: 0) { stream.append(chunk) }
    } catch {
      throw Problem("standard input cannot be read: \(error.reason)", status: .disk)
    }
    return try offline { () throws(RecoveryFailure) in try stream.finish() }
  }
}
