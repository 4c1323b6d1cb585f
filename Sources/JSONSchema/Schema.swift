/// A compiled JSON Schema.
public struct Schema: Sendable {}
