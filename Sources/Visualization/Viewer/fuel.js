// Endless loops end. A browser stands still while a WebAssembly module runs, and a reader could only close the page. So
// every loop of a module burns fuel, which the page hands out: the module traps where none is left.

/** A module that exports its `fuel`, a number that each turn of each loop makes smaller, and that traps at zero. */
function withFuel(module) {
  const reader = new ModuleReader(module);
  const parts = [module.subarray(0, 8)];
  let fuel = 0;
  reader.place = 8;
  while (reader.place < module.length) {
    const kind = module[reader.place++];
    const content = reader.block();
    const section = new ModuleReader(content);
    if (kind === globalSection) {
      fuel = section.number();
      parts.push(...block(kind, [number(fuel + 1), section.rest(), [0x7f, 1, 0x41, 0, 0x0b]]));
    } else if (kind === exportSection) {
      const name = new TextEncoder().encode("fuel");
      parts.push(...block(kind, [number(section.number() + 1), section.rest(), [name.length, ...name, 3], number(fuel)]));
    } else if (kind === codeSection) {
      const count = section.number();
      const functions = Array.from({ length: count }, () => section.block()).map(code => burning(code, fuel));
      parts.push(...block(kind, [number(count), ...functions.flat()]));
    } else parts.push(...block(kind, [content]));
  }
  return joined(parts);
}

const [globalSection, exportSection, codeSection] = [6, 7, 10];

/** A function, each of whose loops begins by burning fuel. */
function burning(code, fuel) {
  const get = [0x23, ...number(fuel)];
  // If there is none left, trap. Take one away.
  const burn = [...get, 0x45, 0x04, 0x40, 0x00, 0x0b, ...get, 0x41, 1, 0x6b, 0x24, ...number(fuel)];
  const reader = new ModuleReader(code);
  for (let groups = reader.number(); groups > 0; groups -= 1) reader.skip(2);
  const parts = [];
  let start = 0;
  while (reader.place < code.length) {
    if (!reader.instruction()) continue;
    parts.push(code.subarray(start, reader.place), burn);
    start = reader.place;
  }
  return block(null, [...parts, code.subarray(start)]);
}

/** Reads a part of a module from its beginning (https://webassembly.github.io/spec/core/binary). */
class ModuleReader {
  constructor(bytes) { Object.assign(this, { bytes, place: 0 }); }

  /** A number, seven bits in a byte, the lowest first. */
  number() {
    let value = 0;
    for (let shift = 0; ; shift += 7) {
      const byte = this.bytes[this.place++];
      value |= (byte & 0x7f) << shift;
      if (byte < 0x80) return value >>> 0;
    }
  }

  skip(numbers) { for (; numbers > 0; numbers -= 1) while (this.bytes[this.place++] >= 0x80); }

  /** Bytes after their count. */
  block() {
    const length = this.number();
    this.place += length;
    return this.bytes.subarray(this.place - length, this.place);
  }

  rest() { return this.bytes.subarray(this.place); }

  /** Reads an instruction, and says whether it is the beginning of a loop. */
  instruction() {
    const code = this.bytes[this.place++];
    if (code === 0x0e || code === 0x1c) this.skip(this.number() + (code === 0x0e ? 1 : 0));
    else if (code === 0x43 || code === 0x44) this.place += code === 0x43 ? 4 : 8;
    else if (code === 0xfc) this.skip([0, 0, 0, 0, 0, 0, 0, 0, 2, 1, 2, 1, 2, 1, 2, 1, 1, 1][this.number()]);
    else this.skip(ModuleReader.operands(code));
    return code === 0x03;
  }

  /** How many numbers follow the code of an instruction. */
  static operands(code) {
    if (code === 0x11 || code === 0x13 || (code >= 0x28 && code <= 0x3e)) return 2;
    const isAlone = code < 0x02 || code === 0x05 || code === 0x0b || code === 0x0f || code === 0x1a || code === 0x1b
      || (code >= 0x45 && code !== 0xd0 && code !== 0xd2);
    return isAlone ? 0 : 1;
  }
}

function number(value) {
  const bytes = [];
  for (; value > 0x7f; value >>>= 7) bytes.push((value & 0x7f) | 0x80);
  return [...bytes, value];
}

/** Parts with the count of their bytes before them, and before that, if there is one, their kind. */
function block(kind, parts) {
  const length = parts.reduce((sum, part) => sum + part.length, 0);
  return [kind === null ? [] : [kind], number(length), ...parts];
}

function joined(parts) {
  const bytes = new Uint8Array(parts.reduce((sum, part) => sum + part.length, 0));
  let place = 0;
  for (const part of parts) {
    bytes.set(part, place);
    place += part.length;
  }
  return bytes;
}
