/// A list of an attempt's processes, for display in its log.
public struct ProcessList: Hashable, Sendable, CustomStringConvertible {
  private static let maxNames = 10

  public var count: UInt32
  /// The first few processes, each in the form `gpg-agent (pid 812)`.
  public var names: [String]

  public init(count: UInt32 = 0, names: [String] = []) {
    self.count = count
    self.names = names
  }

  init(_ processes: [ProcessTable.Entry]) {
    count = UInt32(clamping: processes.count)
    names = processes.map(\.pid).sorted().prefix(ProcessList.maxNames).map { pid in
      // A process chooses its own name, which may contain a line break.
      let name = ProcessTable.name(of: pid).utf8.map { $0 < 0x20 ? UInt8(ascii: "?") : $0 }
      return "\(String(decoding: name, as: UTF8.self)) (pid \(pid))"
    }
  }

  public var isEmpty: Bool { count == 0 }

  public var description: String {
    let unnamed = Int(count) - names.count
    return names.joined(separator: ", ") + (unnamed > 0 ? " and \(unnamed) more" : "")
  }

  init(_ reader: inout FrameReader) throws(FrameError) {
    self.init(count: try reader.integer(UInt32.self), names: try reader.texts())
  }

  func write(to writer: inout FrameWriter) {
    writer.integer(count)
    writer.texts(names)
  }
}
