import Messages
import Units

/// Validates the keywords for arrays and objects.
extension Validator {
  mutating func check(items: [JSON], _ schema: Int) throws(Exceeded) -> Bool {
    var isValid = check(count: items.count, rules[schema].itemCount, "item", "items")
    let (prefix, rest) = (rules[schema].prefixItems, rules[schema].items)
    for (index, item) in items.enumerated() {
      if !isValid && isDone { return false }
      guard let other = index < prefix.count ? prefix[index] : rest else { break }
      if try !check(item, other, at: .item(index)) { isValid = false }
    }
    if let other = rules[schema].contains, try !check(items, contain: other, schema) {
      isValid = false
    }
    if rules[schema].hasUniqueItems, try !checkUnique(items) { isValid = false }
    return isValid
  }

  private mutating func check(
    _ items: [JSON], contain other: Int, _ schema: Int
  ) throws(Exceeded) -> Bool {
    let size = rules[schema].containsCount
    var count = 0
    for item in items {
      if count >= size.minimum && size.maximum == .max { break }
      if try satisfies(item, other) { count += 1 }
    }
    if count >= size.minimum && count <= size.maximum { return true }
    let bound = count < size.minimum ? "at least \(size.minimum)" : "at most \(size.maximum)"
    return refuse("must have \(bound) of its items match the 'contains' schema")
  }

  private mutating func checkUnique(_ items: [JSON]) throws(Exceeded) -> Bool {
    var seen: [Bytes: Int] = [:]
    for (index, item) in items.enumerated() {
      if let first = seen.updateValue(index, forKey: try canonicalForm(of: item)) {
        return refuse("must have unique items, but items \(first) and \(index) are equal")
      }
    }
    return true
  }

  mutating func check(members: [JSON.Member], _ schema: Int) throws(Exceeded) -> Bool {
    var isValid = check(count: members.count, rules[schema].propertyCount, "property", "properties")
    let needsNames =
      !rules[schema].required.isEmpty || !rules[schema].dependentRequired.isEmpty
      || !rules[schema].dependentSchemas.isEmpty
    var names: Set<Bytes> = []
    for member in members {
      if !isValid && isDone { return false }
      try budget.spend(WorkBudget.step + member.key.utf8.count / 4)
      let name = Bytes(member.key.utf8)
      if needsNames { names.insert(name) }
      if try !check(member, named: name, schema) { isValid = false }
    }
    guard needsNames else { return isValid }
    if try !check(rules[schema].required, among: names, "is required") { isValid = false }
    for (name, required) in rules[schema].dependentRequired {
      guard try has(name, names) else { continue }
      let message =
        "is required when \(String(decoding: name, as: UTF8.self).shortened()) is present"
      if try !check(required, among: names, message) { isValid = false }
    }
    for (name, other) in rules[schema].dependentSchemas {
      if try has(name, names), try !check(.object(members), other) { isValid = false }
    }
    return isValid
  }

  private mutating func has(_ name: Bytes, _ names: Set<Bytes>) throws(Exceeded) -> Bool {
    try budget.spend(WorkBudget.step + name.count / 4)
    return names.contains(name)
  }

  private mutating func check(
    _ required: [Bytes], among names: Set<Bytes>, _ message: String
  ) throws(Exceeded) -> Bool {
    var isValid = true
    for name in required where isValid || !isDone {
      if try !has(name, names) {
        isValid = refuse(message, member: String(decoding: name, as: UTF8.self))
      }
    }
    return isValid
  }

  private mutating func check(
    _ member: JSON.Member, named name: Bytes, _ schema: Int
  ) throws(Exceeded) -> Bool {
    var isValid = true
    if let other = rules[schema].propertyNames, try !satisfies(.string(member.key), other) {
      isValid = refuse(
        "has a name that does not match the 'propertyNames' schema", member: member.key)
    }
    var isKnown = false
    if let other = rules[schema].properties[name] {
      isKnown = true
      if try !check(member.value, other, at: .member(member.key)) { isValid = false }
    }
    for (pattern, other) in rules[schema].patternProperties {
      guard try pattern.occurs(in: member.key, &budget) else { continue }
      isKnown = true
      if try !check(member.value, other, at: .member(member.key)) { isValid = false }
    }
    guard !isKnown, let other = rules[schema].additionalProperties else { return isValid }
    let list = rules[schema].propertyList
    if rules[other].allowsNothing, !list.isEmpty, rules[schema].patternProperties.isEmpty {
      return refuse("is not allowed (the allowed properties are \(list))", member: member.key)
    }
    return try check(member.value, other, at: .member(member.key)) && isValid
  }
}
