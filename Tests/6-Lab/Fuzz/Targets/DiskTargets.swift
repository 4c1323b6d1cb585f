import Journal
import Units

extension FuzzTarget {
  static func log() -> FuzzTarget {
    FuzzTarget(seeds: [LogImage.valid], repair: LogImage.repair) { input in
      let files = LogImage.segments(input)
      var recovery = LogRecovery(
        segments: files.indices.map { LogRecovery.File(number: UInt64($0 + 1), header: files[$0]) },
        ring: Bytes(input.dropFirst(LogImage.ringStart)))
      while let number = recovery.wanted { recovery.read(files[Int(number) - 1]) }
      switch recovery.finish() {
      case .empty: return .refused("empty")
      case .unreadable(let damage): return .refused(damage.reason)
      case .readable(let restored):
        let log = restored.log
        for (index, entry) in log.entries.enumerated() {
          require(entry.index == log.base.index.advanced(by: index + 1), "entries have no gaps")
        }
        for entry in restored.replay.entries where !entry.isDamaged && entry.header.size > 0 {
          let found = files[Int(entry.segment) - 1].checksum(
            from: entry.offset, count: Int(entry.header.size))
          require(found == entry.checksum, "an entry that counts as whole matches its checksum")
        }
        return .accepted("\(log.base) \(log.entries.count) \(restored.end.tail.count)")
      }
    }
  }

  static func backup() -> FuzzTarget {
    FuzzTarget(seeds: [BackupImage.valid], repair: BackupImage.repair) { input in
      var (whole, pieced) = (BackupChecker(), BackupChecker())
      whole.update(input)
      for piece in input.pieces { pieced.update(piece) }
      let damages = whole.finish()
      require(
        pieced.finish().map(\.reason) == damages.map(\.reason), "the size of reads means nothing")
      if let header = whole.header {
        require(
          (try? BackupHeader(decoding: header.encoded()))?.manifest == header.manifest,
          "what is written is read back")
        let size = header.archiveSize(
          headerSize: try BackupHeader.length(of: input.prefix(BackupHeader.prefixSize)))
        require(
          !damages.isEmpty || size == input.count, "a whole backup has the size that it names")
      }
      return damages.first.map { .refused($0.reason) } ?? .accepted("\(input.count)")
    }
  }
}

/// Two segments and the header ring in one input, without the padding of the segments' headers.
private enum LogImage {
  static let headerSize = 120
  static let recordBytes = 512
  static let starts = [0, headerSize + recordBytes]
  static let ringStart = 2 * (headerSize + recordBytes)

  static func segments(_ input: Bytes) -> [Bytes] {
    starts.map { start in
      var file = Bytes(input.dropFirst(start).prefix(headerSize))
      file += Bytes(repeating: 0, count: SegmentHeader.span - file.count)
      return file + input.dropFirst(start + headerSize).prefix(recordBytes)
    }
  }

  static var valid: Bytes {
    func entries(_ indexes: UInt64...) -> [JournalEntry] {
      indexes.map { JournalEntry(term: Term(1), index: LogIndex($0), kind: 1, payload: [1, 2, 3]) }
    }
    func position(_ index: UInt64) -> LogPosition {
      LogPosition(term: Term(1), index: LogIndex(index))
    }
    let batches = [
      [
        LogBatch(reset: position(1), hardState: HardState(term: Term(1)), entries: entries(2, 3, 4))
      ],
      [
        LogBatch(truncateFrom: LogIndex(4), entries: entries(4), repaired: entries(3)),
        LogBatch(entries: entries(5), compactUpTo: position(2)),
      ],
    ]
    var (image, ring) = (Bytes(), Bytes())
    var header = SegmentHeader(
      name: SegmentName(number: 1, salt: 5), size: UInt64(SegmentHeader.span + recordBytes), log: 7)
    for ofSegment in batches {
      var encoder = LogEncoder(
        segment: header.name, offset: SegmentHeader.span, sequence: header.sequence,
        chain: header.chain,
        syncedUpTo: header.sequence - 1)
      for batch in ofSegment { encoder.append(batch) }
      image += header.encoded().prefix(headerSize)
      image += encoder.buffer + Bytes(repeating: 0, count: recordBytes - encoder.buffer.count)
      encoder.slots[1].append(to: &ring, log: header.log)
      header.name = SegmentName(number: 2, salt: 6)
      (header.sequence, header.chain) = (encoder.sequence, encoder.chain)
      header.previousEnd = UInt64(encoder.offset)
    }
    return image + ring
  }

  /// The offsets are those of `SegmentHeader`, `RecordHeader` and `HeaderRing`.
  static func repair(_ image: inout Bytes) {
    var chain = image.number(UInt32.self, at: 112)
    for start in starts {
      image.put(chain, at: start + 112)
      image.put(image.checksum(from: start, count: 116), at: start + 116)
      let salted = image.checksum(from: start + 32, count: 16)
      var index = start + headerSize
      while index + 64 <= start + headerSize + recordBytes,
        image.number(UInt32.self, at: index) != 0
      {
        chain = image.checksum(from: index + 4, count: 48, continuing: chain)
        image.put(chain, at: index + 52)
        image.put(image.checksum(from: index, count: 60, continuing: salted), at: index + 60)
        index += 64 + (Int(image.number(UInt32.self, at: index + 12)) + 7) & ~7
      }
    }
    let log = image.checksum(from: 24, count: 8)
    for slot in stride(from: ringStart, to: image.count, by: HeaderRing.slotSize) {
      image.put(image.checksum(from: slot, count: 92, continuing: log), at: slot + 92)
    }
  }
}

private enum BackupImage {
  static var valid: Bytes {
    let contents: [Bytes] = [[1, 2, 3], [], [4, 5]]
    let files = contents.enumerated().map {
      SnapshotManifest.File(name: "\($0).sst", size: UInt64($1.count), checksum: CRC32C($1).value)
    }
    let header = BackupHeader(
      cluster: ClusterID(high: 1, low: 2), node: NodeID(3), nodeName: "n1", taken: .epoch,
      stateTime: .epoch,
      software: "1.0", machineVersion: 9, totals: [BackupHeader.Total("jobs", 4)],
      manifest: SnapshotManifest(
        position: .zero, configurationIndex: .zero, configuration: [1], digest: .zero, files: files)
    )
    var image =
      header.encoded() + contents.flatMap(\.self) + Bytes(repeating: 0, count: BackupTrailer.size)
    repair(&image)
    return image
  }

  /// The manifest's checksum first, because the header's covers it.
  static func repair(_ image: inout Bytes) {
    for start in [image.firstRange(of: Bytes("CARILSNP".utf8))?.lowerBound ?? 0, 0] {
      let length = 16 + Int(image.number(UInt32.self, at: start + 12))
      image.put(image.checksum(from: start, count: length), at: start + length)
    }
    image = image.dropLast(BackupTrailer.size)
    var hash = BackupHash()
    hash.update(image[...])
    image += BackupTrailer(length: hash.count, hash: hash.value).encoded()
  }
}
