import Messages
public import Units

/// The command field of a crontab line, as cron has yet to read it, with and without `clusterctl watch`.
struct WrappedLine: Sendable {
  let field: String
  private let shell: String
  /// The field without its wrapper.
  private(set) var plain: String
  /// The name of the job in an existing wrapper, as a part of `field`.
  private(set) var job: Substring?

  init(_ field: String, shell: String) {
    (self.field, self.shell, plain) = (field, shell.shellWord, field)
    guard field.contains("clusterctl") else { return }
    let wrapper =
      #/
      (?: '[^']*/clusterctl' | [^\s;&|()'"]* clusterctl ) (?: \s+ -\S+ (?: \s+ [^-\s] \S* )?? )*?
      \s+ watch (?: \s+ -\S+ (?: \s+ [^-\s] \S* )?? )*? \s+ ['"]? ([^-\s'"] [^\s'"]*) ['"]?
      (?: \s+ -\S+ (?: \s+ [^-\s] \S* )?? )*? \s+ -- \s+
      /#
    guard let match = field.firstMatch(of: wrapper) else { return }
    (job, plain) = (match.output.1, field.replacingRange(match.range, with: ""))
    let (command, input) = Self.split(plain)
    let inner = String(command.dropFirst(self.shell.count + 5).dropLast()).replacing(
      #"'\''"#, with: "'")
    if throughShell(inner) == command { plain = inner + input }
  }

  func wrapped(by program: String, job name: String) -> String {
    if let job { return field.replacingRange(job.startIndex..<job.endIndex, with: name) }
    let (command, input) = Self.split(field)
    // Only a program with a path and plain arguments is sure to mean the same without the shell.
    let isPlain = command.hasPrefix("/") && command.isAlphanumeric(or: " \t_-./:,=@+")
    return
      "\(program.shellWord) watch \(name) -- \(isPlain ? command : throughShell(command))\(input)"
  }

  /// Cron keeps a backslash before a quote, so it reads the quoted text as it read the original.
  private func throughShell(_ command: String) -> String {
    "\(shell) -c '\(command.parts("'").joined(separator: #"'\''"#))'"
  }

  /// Splits a field before its first unescaped `%`.
  private static func split(_ field: String) -> (command: String, input: String) {
    var rest = field.unicodeScalars[...]
    while let scalar = rest.first, scalar != "%" { rest = rest.dropFirst(scalar == "\\" ? 2 : 1) }
    return (String(field.unicodeScalars[..<rest.startIndex]), String(rest))
  }
}

extension String {
  fileprivate func replacingRange(_ range: Range<Index>, with text: String) -> String {
    self[..<range.lowerBound] + text + self[range.upperBound...]
  }
}

extension Import {
  /// Cron rejects a whole crontab if one command is longer.
  private static let maxCommandBytes = 998

  /// Returns the imported crontab with a wrapper around the command of each watched job. All other bytes
  /// are kept. The jobs must have their final names.
  public mutating func wrap(crontab: Bytes, program: String, watched: Set<String>) -> Bytes {
    var lines = crontab.split(separator: 10, omittingEmptySubsequences: false)
    for one in jobs {
      guard let (number, source) = one.line?.position, number < lines.count else { continue }
      let text = source.wrapped(by: program, job: one.job.name)
      let end = lines[number].reversed().prefix { $0 == 13 }
      let line = lines[number].dropLast(end.count)
      if !watched.contains(one.job.name) {
        warn("\(one.place): the cluster already starts job \(one.job.name), so remove this line")
      } else if text.utf8.count > Self.maxCommandBytes
        || !line.reversed().starts(with: source.field.utf8.reversed())
      {
        warn(
          "\(one.place): cron could not read this line with a wrapper; move its command into a script"
        )
      } else {
        lines[number] = line.dropLast(source.field.utf8.count) + text.utf8 + end
      }
    }
    return Bytes(lines.joined(separator: [10]))
  }
}
