import Messages
import Units

extension Failure {
  /// For an id that may once have named an execution or an event. Nothing is left that could tell.
  static func gone(_ kind: String, _ id: RecordID) -> Failure {
    var failure = Failure.notFound(kind, id.text)
    failure.message += ": retention may have removed it"
    return failure
  }
}
