// JSON Schemas of TypeScript types, as the compiler has inferred them. The usual generators need
// the API of TypeScript 5 and declared types, so this asks the compiler's own API.
import { resolve } from 'node:path';
import { API, type Checker, SymbolFlags, type Type, TypeFlags } from 'typescript/sync';
import { assert } from '../../core/src/assert.js';
import type { Schema } from '../../rpc/src/methods/openrpc.js';

export interface Conversion {
  /** Schemas that replace the classes, interfaces and aliases of these names. */
  readonly named: Readonly<Record<string, Schema>>;
  readonly bigint: Schema;
}

const ABSENT = TypeFlags.Undefined | TypeFlags.Void;
const PRIMITIVE = TypeFlags.StringLike | TypeFlags.NumberLike | TypeFlags.BigIntLike;

const listOptions = (type: Type): readonly Type[] =>
  type.isUnionType() ? type.getTypes() : [type];

/** Joins constants of one type into an `enum`. */
function joinOptions(options: readonly Schema[]): Schema {
  const byKey = new Map<string, Schema>();
  for (const option of options) {
    const isConstant = option.enum !== undefined;
    const key = isConstant ? `enum ${option.type}` : JSON.stringify(option);
    const values = [...(byKey.get(key)?.enum ?? []), ...(option.enum ?? [])];
    byKey.set(key, isConstant ? { ...option, enum: [...new Set(values)] } : option);
  }
  const joined = [...byKey.values()].map((one) =>
    one.type === 'boolean' && one.enum?.length === 2 ? { type: 'boolean' } : one,
  );
  return joined.length === 1 ? (joined[0] as Schema) : { anyOf: joined };
}

class Converter {
  readonly #checker: Checker;
  readonly #conversion: Conversion;
  readonly #done = new Map<number, Schema>();

  constructor(checker: Checker, conversion: Conversion) {
    this.#checker = checker;
    this.#conversion = conversion;
  }

  convert(type: Type): Schema {
    const known = this.#done.get(type.id);
    if (known !== undefined) return known;
    // A type that contains itself allows any value there.
    this.#done.set(type.id, {});
    const schema = this.#convertNew(type);
    this.#done.set(type.id, schema);
    return schema;
  }

  #convertNew(type: Type): Schema {
    const { flags } = type;
    if (flags & TypeFlags.AnyOrUnknown) return {};
    if (flags & (ABSENT | TypeFlags.Null)) return { type: 'null' };
    if (flags & TypeFlags.BigIntLike) return this.#conversion.bigint;
    if (type.isStringLiteralType()) return { type: 'string', enum: [type.value] };
    if (type.isNumberLiteralType()) return { type: 'number', enum: [type.value] };
    if (type.isBooleanLiteralType()) return { type: 'boolean', enum: [type.value] };
    if (flags & TypeFlags.StringLike) return { type: 'string' };
    if (flags & TypeFlags.NumberLike) return { type: 'number' };
    const name = (type.getAliasSymbol() ?? type.getSymbol())?.name ?? '';
    const named = this.#conversion.named[name];
    if (named !== undefined) return named;
    if (type.isUnionType()) return joinOptions(type.getTypes().map((one) => this.convert(one)));
    const branded = type.isIntersectionType() && type.getTypes().find((t) => t.flags & PRIMITIVE);
    if (branded) return this.convert(branded);
    if (type.isTypeReference() && this.#checker.isArrayLikeType(type)) {
      const items = this.#checker.getTypeArguments(type).map((one) => this.convert(one));
      return { type: 'array', items: items.length === 0 ? {} : joinOptions(items) };
    }
    assert(type.getCallSignatures().length === 0, 'a result holds a function');
    return this.#convertObject(type);
  }

  /** JSON leaves out a property that is `undefined`. */
  #convertObject(type: Type): Schema {
    const properties: Record<string, Schema> = {};
    const required: string[] = [];
    for (const symbol of type.getProperties()) {
      const own = this.#checker.getTypeOfSymbol(symbol);
      const options = listOptions(own);
      const present = options.filter(({ flags }) => !(flags & (ABSENT | TypeFlags.Never)));
      if (present.length === 0) continue;
      const schema = joinOptions(present.map((one) => this.convert(one)));
      const description = symbol
        .getDocumentationComment(this.#checker)
        .replace(/\s+/g, ' ')
        .replace(/\bUndefined\b/g, 'Absent')
        .replace(/\bundefined\b/g, 'absent');
      properties[symbol.name] = description === '' ? schema : { ...schema, description };
      const mayLack = symbol.flags & SymbolFlags.Optional || own.flags & TypeFlags.AnyOrUnknown;
      if (present.length === options.length && !mayLack) required.push(symbol.name);
    }
    const values = type.getStringIndexType() ?? type.getNumberIndexType();
    if (values !== undefined) return { type: 'object', additionalProperties: this.convert(values) };
    return { type: 'object', properties, required };
  }
}

export interface TypeSource {
  readonly project: string;
  readonly file: string;
  /** An object type that `file` exports. */
  readonly name: string;
}

/** Returns a schema for each property of the type. */
export function readTypeSchemas(source: TypeSource, conversion: Conversion): Map<string, Schema> {
  const api = new API({ cwd: process.cwd() });
  try {
    const config = resolve(source.project);
    const project = api.createSnapshot({ openProjects: [config] }).getConfiguredProject(config);
    assert(project !== undefined, `${source.project} is no project`);
    const { checker } = project;
    const file = checker.getSymbolOfSourceFile(resolve(source.file));
    const symbol = file && checker.getMemberInModuleExports(file, source.name);
    assert(symbol !== undefined, `${source.file} does not export ${source.name}`);
    const converter = new Converter(checker, conversion);
    const properties = checker.getDeclaredTypeOfSymbol(symbol).getProperties();
    return new Map(
      properties.map((one) => [one.name, converter.convert(checker.getTypeOfSymbol(one))]),
    );
  } finally {
    api.close();
  }
}
