import Units

extension Lease {
  public static let hostVariable = "CARILLON_HOST"

  /// The environment variables that give a process the lease's place in its flow.
  public var partVariables: [Label] {
    var variables = host.isEmpty ? [] : [Label(Self.hostVariable, host)]
    if runOutcome != .unspecified {
      variables.append(Label("CARILLON_OUTCOME", runOutcome.protoName ?? ""))
    }
    guard !item.isEmpty else { return variables }
    let json = String(decoding: item, as: UTF8.self)
    let text = item.first == UInt8(ascii: "\"") ? (try? JSON(parsing: item))?.text : nil
    // A variable cannot contain a NUL character, so such a string stays in its JSON form.
    let plain = text.flatMap { $0.utf8.contains(0) ? nil : $0 } ?? json
    return variables + [Label("CARILLON_ITEM", plain), Label("CARILLON_ITEM_JSON", json)]
  }
}
