public import Units

// The library exports this module, so programs that use the names of earlier releases must keep
// compiling. The aliases are not marked as deprecated, because some builds treat warnings as errors.

extension FieldCount {
  /// The earlier name of `maxInMessage`.
  public static var mostInMessage: Int { maxInMessage }
  /// The earlier name of `maxInRequest`.
  public static var mostInRequest: Int { maxInRequest }
}

extension ReportRules {
  /// The earlier name of `maxEvents`.
  public static var mostEvents: Int { maxEvents }
  /// The earlier name of `maxEventNameBytes`.
  public static var longestEventName: Int { maxEventNameBytes }
  /// The earlier name of `maxEventKeyBytes`.
  public static var longestEventKey: Int { maxEventKeyBytes }
  /// The earlier name of `maxProgressMessageBytes`.
  public static var longestProgressMessage: Int { maxProgressMessageBytes }
  /// The earlier name of `maxDelay`.
  public static var longestDelay: TimeSpan { maxDelay }
  /// The earlier name of `minSnooze`.
  public static var shortestSnooze: TimeSpan { minSnooze }
}

extension MessageRules {
  /// The earlier name of `oversizedMap(_:maximum:)`.
  public func oversizedMap(_ bytes: Bytes, most: Int) -> OversizedMap? {
    oversizedMap(bytes, maximum: most)
  }
}
