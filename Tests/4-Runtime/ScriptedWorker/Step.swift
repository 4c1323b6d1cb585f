import Carillon
import Foundation

struct Script: Decodable {
  var steps: [Step]
}

/// One action of a script.
struct Step: Decodable {
  /// Limits the step to the attempt with this number.
  var attempt: Int?
  /// Appends the execution, the attempt and `isLastAttempt` as a line to this file.
  var mark: String?
  var log: Text?
  /// Waits until this file exists, and throws if the attempt is cancelled first.
  var wait: String?
  var waitForCancel: Bool?
  /// The job of a follow-up, and the name of an event. Both get `payload`, or the value of `secret`.
  var enqueue: String?
  var emit: String?
  var payload: Value?
  var secret: String?
  /// A number of seconds.
  var snooze: Double?
  var `return`: Value?
  /// Returns a JSON string of this many bytes, including its quotes.
  var returnBytes: Int?
  var `throw`: Text?
  var final: Bool?

  /// Returns the handler's result, or nil if the script continues.
  func run(_ context: HandlerContext) throws -> Value? {
    if let mark {
      // The path is a valid C string for the duration of the call.
      let descriptor = unsafe open(mark, O_WRONLY | O_APPEND | O_CREAT, 0o644)
      let line = "\(context.execution) \(context.attempt) \(context.isLastAttempt)\n"
      try FileHandle(fileDescriptor: descriptor, closeOnDealloc: true).write(
        contentsOf: Data(line.utf8))
    }
    if let log { context.log(log.description) }
    while let wait, !FileManager.default.fileExists(atPath: wait) {
      if context.isCancelled { throw CancellationError() }
      waitBriefly()
    }
    while waitForCancel == true, !context.isCancelled { waitBriefly() }
    let value = try secret.map { Value.text(try context.secret($0)) } ?? payload
    if let enqueue { try context.enqueue(enqueue, value) }
    if let emit { try context.emit(emit, value) }
    if final == true { context.noRetry() }
    if let error = `throw` { throw error }
    if let snooze {
      try context.snooze(for: .seconds(snooze))
      return .null
    }
    return returnBytes.map { .text(String(repeating: "x", count: max(0, $0 - 2))) } ?? `return`
  }

  private func waitBriefly() { usleep(10_000) }
}

/// A string, or its UTF-16 code units, which can express a lone surrogate.
struct Text: Decodable, Error, CustomStringConvertible {
  let description: String

  init(from decoder: any Decoder) throws {
    description =
      try (try? String(from: decoder)) ?? String(decoding: [UInt16](from: decoder), as: UTF16.self)
  }
}
