import Masking
import Messages
import Units

/// Collects a handler's result from descriptor 3 and its JSON lines from descriptor 4. Invalid
/// output fails the attempt, so that no event is lost silently.
struct HandlerReport: Sendable {
  var masker = Masker()
  var isLaunched = false
  private(set) var outcome: LauncherOutcome?
  /// The result, which is empty until `close` has validated it.
  private(set) var result: Bytes = []
  private(set) var events: [EmittedEvent] = []
  var followUps: [EnqueueRequest] = []
  private(set) var outputs: [Label] = []
  private(set) var retryRequest: RetryRequest?
  /// The error message that the handler reported itself.
  private(set) var error: String?
  /// Set while the handler reports that its work is unfinished.
  private(set) var unfinished: String?
  /// The latest progress report that has not been sent yet.
  var progress: Progress?
  /// The first error in the handler's output.
  private(set) var problem: String?
  private var written: Bytes = []
  private var line: Bytes = []
  private var lines = 0

  mutating func addResult(_ bytes: Bytes) { written += bytes }

  mutating func addLines(_ bytes: Bytes) {
    var rest = bytes[...]
    while let end = rest.firstIndex(of: UInt8(ascii: "\n")) {
      line += rest[..<end]
      read()
      rest = rest[(end + 1)...]
    }
    line += rest
  }

  /// Reads a final unterminated line, and validates the result. `droppedResult` and `droppedLines`
  /// are the numbers of bytes that exceeded the limits.
  mutating func close(droppedResult: UInt64, droppedLines: UInt64) {
    if droppedLines > 0 {
      refuse("the output on descriptor 4 exceeds the size limit by \(droppedLines) bytes")
    } else {
      read()
    }
    (result, written) = (written, [])
    while let last = result.last, last == 0x20 || last == 0x0A || last == 0x0D || last == 0x09 {
      result.removeLast()
    }
    if droppedResult > 0 {
      refuse("the result exceeds the size limit by \(droppedResult) bytes")
      result = []
    } else if masker.secrets.occur(inJSON: result) {
      refuse("the result \(HandlerLine.containsSecret)")
      result = []
    } else if !result.isEmpty {
      do { try JSON.validate(result) } catch {
        refuse("the result on descriptor 3 is not valid JSON: \(error)")
        result = []
      }
    }
  }

  /// Reads a step's output file. The valid outputs count even if others fail the attempt, because a
  /// cleanup step may need them.
  /// - Parameter isCut: whether the handler was killed, so that its last output may be incomplete.
  mutating func addOutputs(_ file: Bytes?, isCut: Bool) {
    let (limit, name) = (FlowStep.maxOutputs, "$" + FlowStep.outputVariable)
    guard let file else {
      return refuse(
        "\(name) is not a readable file of the step's user: append to it, and do not replace it")
    }
    let isTooLarge = file.count > limit.bytes
    if isTooLarge { refuse("\(name) exceeds \(limit.bytes) bytes: pass large values in files") }
    var lines = file.prefix(limit.bytes).split(separator: 0x0A, omittingEmptySubsequences: false)
      .dropLast(isCut || isTooLarge ? 1 : 0)
    func content(_ line: ArraySlice<UInt8>) -> ArraySlice<UInt8> {
      line.last == 0x0D ? line.dropLast() : line
    }
    while let line = lines.popFirst().map(content) {
      guard line.contains(where: { $0 > 0x20 }) else { continue }
      let place = "line \(lines.startIndex) of \(name)"
      var key = line.prefix { $0 != UInt8(ascii: "=") }
      var (value, source) = (Bytes(line[key.endIndex...].dropFirst()), line)
      if let sign = key.firstRange(of: "<<".utf8) {
        key = key[..<sign.lowerBound]
        let marker = line[sign.upperBound...]
        // Without a marker, the remaining lines are part of a value, and must not become outputs.
        guard !marker.isEmpty else {
          return refuse("\(place): expected a marker after <<, such as END")
        }
        guard let end = lines.firstIndex(where: { content($0) == marker }) else {
          if isCut { return }
          let shown = masker.secrets.mask(String(decoding: marker, as: UTF8.self)).prefix(bytes: 80)
          return refuse(
            "\(place): the end marker '\(shown)' is missing: write it on a line of its own"
          )
        }
        value = Bytes(lines[..<end].map(content).joined(separator: [0x0A]))
        (source, lines) = (file[line.startIndex..<lines[end].endIndex], lines[(end + 1)...])
      } else if key.endIndex == line.endIndex {
        refuse("\(place): expected name=value, or name<<END for a value of several lines")
        continue
      }
      if let problem = addOutput(key, value, source: source) { refuse("\(place): \(problem)") }
    }
  }

  /// Returns the reason why the output is invalid, or nil if it was added.
  /// - Parameter source: the part of the file that contains the output, with its original line ends.
  private mutating func addOutput(
    _ key: ArraySlice<UInt8>, _ value: Bytes, source: ArraySlice<UInt8>
  )
    -> String?
  {
    guard !source.contains(0), let text = String(validating: source, as: UTF8.self) else {
      return "expected name=value in UTF-8, without NUL characters"
    }
    let (name, value) = (
      String(decoding: key, as: UTF8.self), String(decoding: value, as: UTF8.self)
    )
    // A masked value would be wrong without anybody noticing, and the real one must not be stored.
    guard [text, value].allSatisfy({ masker.secrets.mask($0) == $0 }) else {
      return "an output must not contain a secret: give the secret to the step that needs it"
    }
    if let problem = VariableName.problem(of: name, kind: "output") { return problem }
    guard outputs.count(where: { $0.key != name }) < FlowStep.maxOutputs.count else {
      return "a step can have at most \(FlowStep.maxOutputs.count) outputs"
    }
    outputs.override(with: [Label(name, value)])
    return nil
  }

  private mutating func refuse(_ problem: String) {
    // The message is masked because it may quote the handler's output.
    if self.problem == nil { self.problem = masker.secrets.mask(problem).withoutNUL }
  }

  /// Records an invalid line. This is also called for a line that the cluster rejected.
  mutating func refuse(_ problem: String, line: Int) {
    refuse("line \(line) on descriptor 4: \(problem)")
  }

  private mutating func read() {
    defer { line.removeAll() }
    lines += 1
    guard line.contains(where: { $0 > 0x20 }) else { return }
    do throws(HandlerLine.Problem) {
      switch try HandlerLine(parsing: line, number: lines, masker: masker, isLaunched: isLaunched) {
      case .event(let event):
        guard events.count < ReportRules.maxEvents else {
          throw HandlerLine.Problem(
            "too many events: an attempt can emit at most \(ReportRules.maxEvents)")
        }
        events.append(event)
      case .error(let text): self.error = text
      case .unfinished(let text): unfinished = text
      case .outcome(let outcome, let text):
        (self.outcome, error) = (outcome, text.isEmpty ? nil : text)
      case .progress(let progress): self.progress = progress
      case .retryRequest(let retryRequest): self.retryRequest = retryRequest
      }
    } catch {
      refuse(error.description, line: lines)
    }
  }
}
