import Messages
import Testing
import Units

@testable import Leader
@testable import Queries
@testable import StateMachine

extension OperationSpec {
  init(_ kind: Kind, _ change: (inout OperationSpec) -> Void) {
    self.init(kind)
    change(&self)
  }

  init(_ kind: Kind, where filter: String) { self.init(kind) { $0.filter = filter } }
}

/// Does for operations what `Services` and a leader do.
extension SingleNode {
  /// Starts it after one query of its count.
  mutating func start(_ spec: OperationSpec, by principal: String = "ann") throws -> RecordID {
    var count = Query(.operationCount, StartOperationCommand(spec).encoded())
    count.principal = principal
    var body = Bytes()
    if case .success(let counted) = query(count) { body = counted }
    let outcome = apply([
      Command(CommandHeader(spec.kind.command, principal: principal), body: body)
    ])[0]
    return try #require(
      outcome.message(Operation.self).flatMap { RecordID(text: $0.id) }, "\(outcome)")
  }

  /// Nil if the operation has ended or has to wait.
  func nextStep(of id: RecordID) -> Bytes? {
    guard let operation = machine.operations[id], operation.state == .running,
      case .query(var step)? = machine.nextWork(of: operation, now: clock)
    else { return nil }
    while case .read(let reads, let run) = step { step = run.resume(reads.map(read)) }
    if case .answer(let body) = step { return body }
    return nil
  }

  @discardableResult
  mutating func proceed(_ id: RecordID, steps: Int = 1_000) throws -> Operation {
    for _ in 0..<steps {
      guard let body = nextStep(of: id) else { break }
      propose(.operationStep, body)
    }
    return try #require(
      query(.getOperation, GetOperationRequest(operation: id.text)).message(Operation.self))
  }

  @discardableResult
  mutating func runToEnd(_ spec: OperationSpec, by principal: String = "ann") throws -> Operation {
    let id = try start(spec, by: principal)
    return try proceed(id)
  }
}
