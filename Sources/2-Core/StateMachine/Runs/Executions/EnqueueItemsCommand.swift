public import Definitions
public import Messages
public import Units

/// The executions of a batch. The node that received the request parses and validates them. That
/// leaves less work for apply, which runs on every node and delays all other commands.
///
/// ```
/// version u8 = 1 | number of items | number of shapes, shape × … | item × …
/// shape: job text | queue text | content type text | priority u8, 0 for the job's
///        | labels blob, as in a record | [placement, if the priority has `placementMark`]
/// item:  shape | mask u8 | [dedup key text] | [not before] | [delay] | [start by] | [cause, root]
///        | [options] | payload blob
/// ```
public struct EnqueueItemsCommand: Sendable {
  /// Fields that most items of a batch have in common.
  struct Shape: Hashable {
    var job = ""
    /// Empty for the job's queue.
    var queue = ""
    var contentType = ""
    /// 0 for the job's priority.
    var priority: UInt8 = 0
    /// The labels, encoded as in a record. Empty if there are none.
    var labels: ArraySlice<UInt8> = []
    var placement: PlacementRule?

    static let placementMark: UInt8 = 0x80
  }

  struct Item {
    var shape = 0
    var dedupKey = ""
    var refusesDuplicate = false
    var notBefore: Instant?
    var delay: TimeSpan?
    var startBy = Instant.epoch
    var cause = RecordID.none
    var root = RecordID.none
    var options = ExecutionOptions()
    var payload: ArraySlice<UInt8> = []

    /// - Parameter time: The time of the request.
    func due(from time: Instant) -> Instant { notBefore ?? delay.map { time + $0 } ?? time }
  }

  private struct Mask: OptionSet {
    let rawValue: UInt8
    static let dedupKey = Mask(rawValue: 1)
    static let refusesDuplicate = Mask(rawValue: 2)
    static let notBefore = Mask(rawValue: 4)
    static let delay = Mask(rawValue: 8)
    static let startBy = Mask(rawValue: 16)
    static let chain = Mask(rawValue: 32)
    static let options = Mask(rawValue: 64)
  }

  private(set) var shapes: [Shape] = []
  let count: Int
  /// A reader that is positioned at the first item.
  private let start: RecordReader

  /// Returns nil if the bytes are not a valid encoding of this command. The items are checked only
  /// when a cursor reads them.
  init?(_ bytes: ArraySlice<UInt8>) {
    var record = RecordReader(bytes)
    guard record.byte() == 1 else { return nil }
    count = record.items()
    for _ in 0..<record.items() {
      var shape = Shape(
        job: record.text(), queue: record.text(), contentType: record.text(),
        priority: record.byte(), labels: record.slice(record.count()))
      if shape.priority & Shape.placementMark != 0 {
        shape.priority ^= Shape.placementMark
        shape.placement = .read(from: &record)
      }
      shapes.append(shape)
    }
    start = record
    if record.isDamaged || shapes.contains(where: { $0.priority > 9 }) { return nil }
  }

  /// Returns the number of executions that a command's body creates. Reads only the start of the
  /// body.
  package static func count(in body: Bytes) -> Int {
    var record = RecordReader(body)
    _ = record.byte()
    return record.items()
  }

  /// Decodes one item at a time, because thousands of decoded items would take many times the
  /// memory of their bytes.
  struct Cursor {
    /// The index of the next item.
    private(set) var place = 0
    private let count: Int
    private let shapes: Int
    private var record: RecordReader

    fileprivate init(_ record: RecordReader, count: Int, shapes: Int) {
      self.record = record
      self.count = count
      self.shapes = shapes
    }

    /// Returns nil after the last item, and also if the bytes cannot be read. `isDamaged`
    /// distinguishes the two cases.
    mutating func next() -> Item? {
      guard place < count, !record.isDamaged else { return nil }
      var item = Item()
      item.shape = record.count()
      let mask = Mask(rawValue: record.byte())
      if mask.contains(.dedupKey) { item.dedupKey = record.text() }
      item.refusesDuplicate = mask.contains(.refusesDuplicate)
      if mask.contains(.notBefore) { item.notBefore = record.time() }
      if mask.contains(.delay) { item.delay = record.duration() }
      if mask.contains(.startBy) { item.startBy = record.time() }
      if mask.contains(.chain) {
        item.cause = record.id()
        item.root = record.id()
      }
      if mask.contains(.options) { item.options = ExecutionOptions(from: &record) }
      item.payload = record.slice(record.count())
      if !(0..<shapes).contains(item.shape) { record.fail() }
      guard !record.isDamaged else { return nil }
      place += 1
      return item
    }

    /// Whether the bytes do not match the announced number of items.
    var isDamaged: Bool { record.isDamaged || place == count && !record.isAtEnd }
  }

  var cursor: Cursor { Cursor(start, count: count, shapes: shapes.count) }

  var flowOptions: [FlowOptions] {
    var (cursor, found) = (cursor, [FlowOptions]())
    while let item = cursor.next() {
      if let flow = item.options.flow { found.append(flow) }
    }
    return found
  }

  /// - Parameter time: The time of the request.
  @inline(__always)
  func execution(_ item: Item, of job: Int32, at time: Instant) -> NewExecution {
    let shape = shapes[item.shape]
    var new = NewExecution(job: job)
    new.created = time
    new.notBefore = item.due(from: time)
    new.startBy = item.startBy
    new.cause = item.cause
    new.root = item.root
    new.dedupKey = item.dedupKey
    new.options = item.options
    new.priority = shape.priority == 0 ? nil : shape.priority
    new.contentType = shape.contentType
    new.encodedLabels = shape.labels
    new.placement = shape.placement
    new.payload = Bytes(item.payload)
    return new
  }

  /// Builds the command from the requests of a batch.
  public struct Writer {
    private var known: [Shape: Int] = [:]
    /// The shape of the previous request. It is cached because most requests have the same shape,
    /// and hashing labels is slow.
    private var last: (shape: Shape, index: Int)?
    private var labels: ArraySlice<UInt8> = []
    private var shapes = RecordWriter()
    private var items: RecordWriter
    private var count = 0

    /// - Parameter size: The total size of the requests, in bytes.
    public init(requests: Int, size: Int) throws(Refusal) {
      guard (1...StateMachine.maxEnqueued).contains(requests) else {
        throw .outOfRange(
          "requests", value: Int64(requests), minimum: 1, maximum: Int64(StateMachine.maxEnqueued))
      }
      items = RecordWriter(capacity: size)
    }

    /// Adds a request, or refuses it if it is invalid regardless of the state.
    ///
    /// - Parameter repeatsLabels: Whether the request has the same labels as the previous one.
    public mutating func add(
      _ request: EnqueueRequest, repeatsLabels: Bool = false
    ) throws(Refusal) {
      let path = "requests[\(count)]."
      guard !request.job.isEmpty else { throw .required("\(path)job") }
      let draft = try ExecutionDraft(request, path)
      guard !request.validateOnly else { throw .meaningless("\(path)validate_only") }
      var shape = Shape(
        job: request.job, queue: draft.queue, contentType: draft.contentType,
        priority: draft.priority ?? 0, placement: draft.placement)
      if !repeatsLabels {
        var record = RecordWriter(capacity: 32 * draft.labels.count)
        if !draft.labels.isEmpty { record.labels(draft.labels) }
        labels = record.bytes[...]
      }
      shape.labels = labels
      items.number(index(of: shape))
      write(draft)
      items.blob(request.payload)
      count += 1
    }

    private mutating func index(of shape: Shape) -> Int {
      if let last, last.shape == shape { return last.index }
      let index = known[shape] ?? add(shape)
      last = (shape, index)
      return index
    }

    private mutating func add(_ shape: Shape) -> Int {
      known[shape] = known.count
      shapes.text(shape.job)
      shapes.text(shape.queue)
      shapes.text(shape.contentType)
      shapes.byte(shape.priority | (shape.placement == nil ? 0 : Shape.placementMark))
      shapes.blob(shape.labels)
      shape.placement?.write(to: &shapes)
      return known.count - 1
    }

    private mutating func write(_ draft: ExecutionDraft) {
      var mask: Mask = []
      if !draft.dedupKey.isEmpty { mask.insert(.dedupKey) }
      if draft.refusesDuplicate { mask.insert(.refusesDuplicate) }
      if draft.notBefore != nil { mask.insert(.notBefore) }
      if draft.delay != nil { mask.insert(.delay) }
      if draft.startBy != .epoch { mask.insert(.startBy) }
      if draft.root != .none { mask.insert(.chain) }
      var options = draft.options
      // The mask already expresses this rule, in a form that every machine version can read.
      if draft.refusesDuplicate, options.deduplication == Deduplication(conflict: .refuse) {
        options.deduplication = nil
      }
      if !options.isEmpty { mask.insert(.options) }
      items.byte(mask.rawValue)
      if mask.contains(.dedupKey) { items.text(draft.dedupKey) }
      if let time = draft.notBefore { items.time(time) }
      if let delay = draft.delay { items.duration(delay) }
      if mask.contains(.startBy) { items.time(draft.startBy) }
      if mask.contains(.chain) {
        items.id(draft.cause)
        items.id(draft.root)
      }
      if mask.contains(.options) { options.write(to: &items) }
    }

    /// Returns the command's body.
    public func finished() -> Bytes {
      var record = RecordWriter(capacity: 32 + shapes.count + items.count)
      record.byte(1)
      record.number(count)
      record.number(known.count)
      record.append(shapes)
      record.append(items)
      return record.bytes
    }
  }
}
