import Masking
import Messages
import Units

/// What a handler reports on descriptors 3 and 4: its result, and JSON objects, one per line. An
/// error in them is kept and fails the attempt, so that no event is lost silently.
struct HandlerReport: Sendable {
  var masker = Masker()
  /// Empty until `close` has checked and masked it.
  private(set) var result: Bytes = []
  private(set) var events: [EmittedEvent] = []
  private(set) var retryRequest: RetryRequest?
  /// The error that the handler has named itself.
  private(set) var error: String?
  /// Set while the handler says that its work is not done.
  private(set) var unfinished: String?
  /// The newest progress that is not sent yet.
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

  /// Reads a last line without a line end, and checks the result. `droppedResult` and
  /// `droppedLines` are how many bytes exceeded the limits.
  mutating func close(droppedResult: UInt64, droppedLines: UInt64) {
    if droppedLines > 0 {
      refuse("\(droppedLines) bytes on descriptor 4 are over the limit")
    } else {
      read()
    }
    (result, written) = (written, [])
    while let last = result.last, last == 0x20 || last == 0x0A || last == 0x0D || last == 0x09 {
      result.removeLast()
    }
    if droppedResult > 0 {
      refuse("the result is \(droppedResult) bytes over the limit")
      result = []
    } else if !result.isEmpty {
      do {
        try JSON.validate(result)
        result = masker.secrets.mask(json: result)
      } catch {
        refuse("the result on descriptor 3 is not JSON: \(error)")
        result = []
      }
    }
  }

  private mutating func refuse(_ problem: String) {
    // It may quote what the handler wrote.
    if self.problem == nil { self.problem = masker.secrets.mask(problem).withoutNUL }
  }

  /// Also called for a line that the cluster refused.
  mutating func refuse(_ problem: String, line: Int) {
    refuse("line \(line) on descriptor 4: \(problem)")
  }

  private mutating func read() {
    defer { line.removeAll() }
    lines += 1
    guard line.contains(where: { $0 > 0x20 }) else { return }
    do throws(HandlerLine.Problem) {
      switch try HandlerLine(parsing: line, number: lines, masker: masker) {
      case .event(let event):
        guard events.count < ReportRules.maxEvents else {
          throw HandlerLine.Problem("an attempt emits at most \(ReportRules.maxEvents) events")
        }
        events.append(event)
      case .error(let text): self.error = text
      case .unfinished(let text): unfinished = text
      case .progress(let progress): self.progress = progress
      case .retryRequest(let retryRequest): self.retryRequest = retryRequest
      }
    } catch {
      refuse(error.description, line: lines)
    }
  }
}
