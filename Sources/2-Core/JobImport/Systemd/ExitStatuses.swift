/// A list such as `SuccessExitStatus=1 TEMPFAIL SIGTERM`.
struct ExitStatuses {
  private static let codeNames = numbered([
    0:
      "SUCCESS FAILURE INVALIDARGUMENT NOTIMPLEMENTED NOPERMISSION NOTINSTALLED NOTCONFIGURED NOTRUNNING",
    64: "USAGE DATAERR NOINPUT NOUSER NOHOST UNAVAILABLE SOFTWARE OSERR OSFILE CANTCREAT IOERR",
    75: "TEMPFAIL PROTOCOL NOPERM CONFIG", 255: "EXCEPTION",
  ])
  private static let signalNames = numbered([
    1: "HUP INT QUIT ILL TRAP ABRT BUS FPE KILL USR1 SEGV USR2 PIPE ALRM TERM", 24: "XCPU XFSZ",
  ])

  /// The exit codes, sorted and without 0. A signal is represented by the code that a shell reports
  /// for it.
  private(set) var codes: [Int32] = []
  private(set) var hasSignals = false

  init(_ key: String, of unit: inout UnitFile) throws(Unimportable) {
    var all: Set<Int> = []
    for word in unit.list(key).flatMap(\.words) {
      if let code = word.number ?? Self.codeNames[word], code <= 255 {
        all.insert(code)
      } else if let signal = Self.signalNames[Self.signalName(word)] {
        all.insert(128 + signal)
        hasSignals = true
      } else {
        throw unit.refusal(key, "unknown exit status \(word.cited); use a number up to 255")
      }
    }
    codes = all.subtracting([0]).sorted().map { Int32($0) }
  }

  /// Returns the name without `SIG`.
  static func signalName(_ text: String) -> String {
    String(text.dropFirst(text.hasPrefix("SIG") ? 3 : 0))
  }

  private static func numbered(_ rows: [Int: String]) -> [String: Int] {
    Dictionary(
      uniqueKeysWithValues: rows.flatMap { first, names in
        names.words.enumerated().map { ($0.element, first + $0.offset) }
      })
  }
}
