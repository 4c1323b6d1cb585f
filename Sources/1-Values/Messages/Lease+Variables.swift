import Units

extension Lease {
  public static let hostVariable = "CARILLON_HOST"

  /// The environment variables that give a process the lease's host and item.
  public var partVariables: [Label] {
    let hosts = host.isEmpty ? [] : [Label(Self.hostVariable, host)]
    guard !item.isEmpty else { return hosts }
    let json = String(decoding: item, as: UTF8.self)
    let text = item.first == UInt8(ascii: "\"") ? (try? JSON(parsing: item))?.text : nil
    // A variable cannot contain a NUL character, so such a string stays in its JSON form.
    let plain = text.flatMap { $0.utf8.contains(0) ? nil : $0 } ?? json
    return hosts + [Label("CARILLON_ITEM", plain), Label("CARILLON_ITEM_JSON", json)]
  }
}
