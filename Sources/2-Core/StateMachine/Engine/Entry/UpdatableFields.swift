public import Definitions

extension Refusal.ResourceKind {
  /// The top-level fields that an update mask may name, or nil for a kind without a `FieldTable`.
  public var updatableFields: [String]? {
    func paths<Message>(_ table: FieldTable<Message>) -> [String] {
      table.fields.filter(\.isTopLevel).map(\.path)
    }
    return switch self {
    case .job: paths(FieldTable.job)
    case .schedule: paths(FieldTable.schedule)
    case .queue: paths(FieldTable.queue)
    case .issuer: paths(FieldTable.issuer)
    case .pool: paths(FieldTable.pool)
    case .team: paths(FieldTable.team)
    default: nil
    }
  }
}
