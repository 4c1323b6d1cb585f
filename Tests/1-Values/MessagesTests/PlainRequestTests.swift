import Messages
import Testing
import Units

@Suite struct PlainRequestTests {
  /// Returns copies in which up to two bytes are changed, padded, inserted or removed.
  private func variants(of original: Bytes) -> [Bytes] {
    var random = SeededGenerator(seed: 1)
    return (0..<2_000).map { _ in
      var bytes = original
      for _ in 0..<random.below(3) {
        let index = Int(random.below(UInt64(bytes.count)))
        switch random.below(4) {
        case 0: bytes[index] = UInt8(random.below(256))
        case 1: bytes.insert(UInt8(random.below(256)), at: index + 1)
        case 2: bytes.remove(at: index)
        default:
          bytes[index] |= 0x80
          let padding = Bytes(repeating: 0x80, count: Int(random.below(10)))
          bytes.insert(contentsOf: padding + [0], at: index + 1)
        }
      }
      return bytes
    }
  }

  @Test(arguments: ["", #"{"a":"a longer text, é"}"#])
  func plainEnqueueAgreesWithTheDecoder(payload: String) throws {
    var accepted = 0
    for bytes in variants(of: EnqueueRequest(job: "mail", payload: Bytes(payload.utf8)).encoded()) {
      guard let plain = PlainEnqueue(([0] + bytes).dropFirst()) else { continue }
      accepted += 1
      let request = try EnqueueRequest(decoding: bytes)
      #expect(request == EnqueueRequest(job: plain.job, payload: Bytes(plain.payload)))
      let isValid = (try? JSON.validate(request.payload)) != nil
      #expect(JSON.isValid(plain.payload) == isValid)
    }
    #expect((600..<1_500).contains(accepted))
  }

  @Test(arguments: [false, true])
  func plainCompletionAgreesWithTheDecoder(hasDetails: Bool) throws {
    var complete = Complete(execution: RecordID(70_001).text, token: 9)
    if hasDetails {
      (complete.result, complete.report) = (Bytes("1".utf8), AttemptReport(duration: .seconds(1)))
    }
    let original = WorkRequest(sequence: 300, lastGrant: 9, message: .complete(complete))
    var accepted = 0
    for bytes in variants(of: original.encoded()) {
      guard let (sequence, body) = PlainCompletion.split(workRequest: bytes),
        let plain = PlainCompletion(body)
      else { continue }
      accepted += 1
      let message = try WorkRequest(decoding: bytes)
      let command = try CompleteExecutionRequest(decoding: body)
      let expected = Complete(
        execution: command.complete?.execution ?? "", token: plain.token.rawValue,
        result: plain.result, report: plain.report)
      #expect(RecordID(text: expected.execution) == plain.execution)
      #expect(command == CompleteExecutionRequest(complete: expected))
      #expect(message.message == .complete(expected))
      #expect(message.sequence == sequence)
    }
    #expect((600..<1_500).contains(accepted))
  }
}
