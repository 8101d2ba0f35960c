# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Rich queries with CouchDB. The errors are those of Fabric v3.1.4 with CouchDB 3.3.1, or of their
sources.
"""

import json
import random

import pytest

import iotledger as il

NO_SORT = (
    "error handling CouchDB request. Error:no_usable_index,  Status Code:400,  "
    "Reason:No index exists for this sort, try indexing by the sort fields."
)


class Documents:
    def store(self, state, documents):
        for key, value in json.loads(documents).items():
            if value is None:
                del state[key]
            else:
                state[key] = value if isinstance(value, str) else json.dumps(value)

    def get(self, state, key):
        return state[key]

    def keys(self, state, query):
        return [key for key, _ in state.query(json.loads(query))]

    def values(self, state, query):
        return [value for _, value in state.query(json.loads(query))]

    def pages(self, state, query, size):
        pages, bookmark = [], ""
        while (page := state.page(int(size), bookmark, query=json.loads(query))).items:
            pages.append([key for key, _ in page.items])
            bookmark = page.bookmark
        return pages

    def page(self, state, query, bookmark):
        page = state.page(2, json.loads(bookmark), query=json.loads(query))
        return [key for key, _ in page.items], page.bookmark

    def count(self, state, query, key):
        state[key] = len(state.query(json.loads(query)))


def run(program, **fabric):
    fabric = {
        "chaincode": Documents,
        "stateDatabase": "CouchDB",
        "organizations": 1,
        "orderers": 1,
        "BatchTimeout": "200ms",
        **fabric,
    }
    return il.run(
        {"network": {"fidelity": "message"}, "fabric": fabric}, devices={"caller": program}
    )


def ask(documents, calls, **fabric):
    """Stores documents and evaluates calls. Returns their answers or errors, and the rows of
    queries.csv.
    """
    answers = []

    async def caller(node):
        for batch in documents if isinstance(documents, list) else [documents]:
            assert await node.submit("store", json.dumps(batch))
            # Later batches change parsed documents.
            await node.evaluate("keys", '{"selector": {"warm": 1}}')
        for function, *arguments in calls:
            answer = await node.evaluate(function, *map(json.dumps, arguments))
            answers.append(json.loads(answer.value) if answer else answer.error)

    result = run(caller, **fabric)
    return answers, result.queries[result.queries["query"] != '{"warm": ?}'].fillna("")


MOVIES = {
    "a": {
        "year": 1977,
        "title": "Star Wars",
        "genre": ["scifi", "war"],
        "imdb": {"rating": 8.6},
        "cameras": {"main": 1},
    },
    "b": {
        "year": 1980,
        "title": "airplane",
        "genre": ["comedy"],
        "imdb": {"rating": 7.7},
        "a.b": 1,
    },
    "c": {
        "year": "1980",
        "title": "Alien\nAliens",
        "genre": [],
        "cast": [{"name": "Ann", "age": 30}, {"name": "Bo"}],
    },
    "d": {"year": None, "seen": True},
    "e": "no JSON",
}
SELECTORS = [
    ({}, "abcde"),
    ({"year": 1980}, "b"),
    ({"year": 1980.0}, "b"),
    ({"year": {"$gt": 1977}}, "bc"),
    ({"year": {"$lt": 1980}}, "ad"),
    ({"year": {"$gte": 1977, "$lte": 1980}}, "ab"),
    ({"year": {"$ne": 1980}}, "acd"),
    ({"imdb": {"rating": {"$gt": 8}}}, "a"),
    ({"imdb.rating": 7.7}, "b"),
    ({"a\\.b": 1}, "b"),
    ({"genre.1": "war"}, "a"),
    ({"$or": [{"year": 1977}, {"seen": True}]}, "ad"),
    ({"$and": [{"year": 1977}, {"seen": True}]}, ""),
    ({"year": {"$or": [{"$eq": 1977}, {"$eq": None}]}}, "ad"),
    ({"$not": {"title": "airplane"}}, "ac"),
    ({"$nor": [{"year": 1977}, {"year": {"$gt": 1980}}]}, "bd"),
    ({"$not": {"year": 1977, "title": "Star Wars"}}, "bcd"),
    ({"$not": {"$not": {"year": 1977}}}, "a"),
    ({"$not": {"$nor": [{"year": 1977}, {"seen": True}]}}, "ad"),
    ({"year": {"$in": [1977, "1980"]}}, "ac"),
    ({"genre": {"$in": ["war", "comedy"]}}, "ab"),
    ({"genre": {"$nin": ["war"]}}, "bc"),
    ({"year": {"$exists": False}}, "e"),
    ({"imdb": {"$exists": True}}, "ab"),
    ({"$not": {"imdb.rating": {"$exists": True}}}, "cde"),
    ({"year": {"$type": "string"}}, "c"),
    ({"year": {"$type": "null"}}, "d"),
    ({"year": {"$mod": [10, 0]}}, "b"),
    ({"genre": {"$size": 0}}, "c"),
    ({"genre": {"$all": ["war", "scifi"]}}, "a"),
    ({"genre": {"$all": ["war", "comedy"]}}, ""),
    ({"title": {"$regex": "^A"}}, "c"),
    ({"title": {"$regex": "(?i)^a"}}, "bc"),
    ({"title": {"$regex": r"r\sW"}}, "a"),
    ({"title": {"$regex": "^Aliens"}}, ""),
    ({"title": {"$regex": "n.A"}}, ""),
    ({"title": {"$not": {"$regex": "r"}}}, "c"),
    ({"title": {"$beginsWith": "air"}}, "b"),
    ({"genre": {"$elemMatch": {"$eq": "comedy"}}}, "b"),
    ({"cast": {"$elemMatch": {"name": "Ann", "age": {"$gt": 20}}}}, "c"),
    ({"genre": {"$allMatch": {"$gt": "d"}}}, "a"),
    ({"cameras": {"$keyMapMatch": {"$eq": "main"}}}, "a"),
    ({"_id": {"$gt": "c"}}, "de"),
    ({"_id": {"$gt": None}}, "abcde"),
    ({"title": {"$lt": "B"}}, "bc"),
    # mango_cursor.erl, maybe_noop_range
    ({"$or": []}, ""),
    ({"$and": []}, ""),
    ({"$nor": []}, ""),
    ({"year": 1980, "$or": []}, "b"),
    # mango_selector.erl: norm_negations does not descend into the condition of a field
    ({"cast": {"$elemMatch": {"$not": {"age": 30}}}}, "c"),
    ({"cast": {"$allMatch": {"$not": {"age": 30}}}}, ""),
    # pcrepattern(3)
    ({"title": {"$regex": r"\Aairplane\z"}}, "b"),
    ({"title": {"$regex": r"r\hW"}}, "a"),
    ({"title": {"$regex": r"^\x61i"}}, "b"),
    ({"title": {"$regex": "x{y}|[]]|(?<n>W)a++r"}}, "a"),
]


def test_each_operator_selects_what_couchdb_documents():
    answers, _ = ask(MOVIES, [("keys", {"selector": selector}) for selector, _ in SELECTORS])

    assert [
        (selector, "".join(keys)) for (selector, _), keys in zip(SELECTORS, answers)
    ] == SELECTORS


def test_a_pattern_that_takes_too_many_steps_does_not_match():
    documents = {
        "few": {"v": "aaa"},
        "steps": {"v": "a" * 40 + "!"},
        "stack": {"v": "ab" * 100_000},
    }

    answers, _ = ask(
        documents,
        [
            ("keys", {"selector": {"v": {"$regex": pattern}}})
            for pattern in ("^(a+)+$", "^(a|b)*$", "^[ab]*$", "(" * 5000 + ")" * 5000)
        ],
    )

    assert answers[:3] == [["few"], ["few", "stack"], ["few", "stack"]]
    assert "Bad argument for operator $regex" in answers[3]


def test_an_index_has_the_order_of_couchdb_s_collation():
    # CouchDB's manual, "Views Collation", with more strings in the order of ICU's root collation.
    ordered = [
        None,
        False,
        True,
        1,
        2,
        3.5,
        10,
        " ",
        "_",
        "-",
        "~",
        "10",
        "9",
        "a",
        "A",
        "aa",
        "b",
        "B",
        "ba",
        "bb",
        "e",
        "é",
        "ez",
        "z",
        "\ufff0",
        ["a"],
        ["b"],
        ["b", "c"],
        ["b", "c", "a"],
        ["b", "d"],
        {"a": 1},
        {"a": 2},
        {"b": 1},
    ]
    keys = [f"k{number}" for number in random.Random(1).sample(range(100), len(ordered))]

    answers, _ = ask(
        {key: {"v": value} for key, value in zip(keys, ordered)},
        [("keys", {"selector": {}, "sort": [{"v": way}]}) for way in ("asc", "desc")],
        indexes=["v"],
    )

    assert answers == [keys, keys[::-1]]


def test_indexes_change_the_documents_examined_but_not_the_matches():
    source = random.Random(2)

    def draw_batch():
        batch = {}
        for _ in range(150):
            key = f"k{source.randrange(150):03}"
            fields = source.sample("xyz", source.choice((2, 3, 3)))
            document = {field: source.randrange(6) for field in fields}
            batch[key] = source.choice([None] + [document] * 9)  # one in ten deletes the key
        return batch

    batches = [draw_batch() for _ in range(2)]
    stored = {key: value for key, value in {**batches[0], **batches[1]}.items() if value}
    tests = {
        "$eq": int.__eq__,
        "$lt": int.__lt__,
        "$lte": int.__le__,
        "$gt": int.__gt__,
        "$gte": int.__ge__,
        "$ne": int.__ne__,
    }

    def draw_selector():
        selector = {}
        for field in source.sample("xyz", source.choice((1, 2))):
            operators = source.sample(list(tests), source.choice((1, 1, 2)))
            selector[field] = {name: source.randrange(6) for name in operators}
        return selector

    def matches(value, selector):
        return all(
            field in value and tests[name](value[field], bound)
            for field, conditions in selector.items()
            for name, bound in conditions.items()
        )

    selectors = [draw_selector() for _ in range(60)]

    answers, rows = ask(
        batches,
        [("keys", {"selector": selector}) for selector in selectors],
        indexes=["x", ["y", "z"]],
    )

    for selector, keys, (_, row) in zip(selectors, answers, rows.iterrows()):
        expected = [key for key, value in stored.items() if matches(value, selector)]
        assert sorted(keys) == sorted(expected), selector
        if "x" in selector:
            assert row["index"] == "x"
        else:
            assert row["index"] == ("y+z" if len(selector) == 2 else "")
        assert row["returned"] == len(keys) <= row["examined"] <= len(stored)
        assert row["index"] or row["examined"] == len(stored)
        assert list(selector.get("x", ())) != ["$eq"] or row["examined"] == sum(
            value.get("x") == selector["x"]["$eq"] for value in stored.values()
        )
    assert len(answers) == len(rows) == 60


SHELF = {
    f"k{number:02}": {
        "type": "book",
        "owner": f"o{number % 3}",
        "size": 20 - number,
        "more": {"a": number, "b": 0},
    }
    for number in range(12)
}
INDEXES = [
    {"fields": ["type", "owner"], "ddoc": "ownerDoc", "name": "byOwner"},
    {"index": {"fields": ["type"]}},
    {"fields": ["type", "size"], "name": "bySize"},
    {
        "fields": ["owner"],
        "ddoc": "small",
        "name": "small",
        "partial_filter_selector": {"size": {"$lt": 12}},
    },
]


def test_the_planner_chooses_as_couchdb_does():
    book = {"type": "book", "owner": "o2"}
    cases = [
        ({"selector": book}, "byOwner", 4, 4),
        ({"selector": {"type": "book"}}, "type", 12, 12),
        ({"selector": {"owner": "o2"}}, "", 12, 4),
        ({"selector": book, "sort": ["size"]}, "bySize", 12, 4),
        ({"selector": book, "use_index": ["_design/small", "small"]}, "small", 1, 1),
        ({"selector": book, "use_index": "missing"}, "byOwner", 4, 4),
        ({"selector": {"$or": [{"type": "book"}, {"size": 9}]}}, "", 12, 12),
        ({"selector": {"_id": {"$gte": "k10"}}, "sort": [{"_id": "desc"}]}, "", 2, 2),
    ]

    answers, rows = ask(SHELF, [("keys", case[0]) for case in cases], indexes=INDEXES)

    plans = rows[["index", "examined", "returned"]].itertuples(index=False, name=None)
    assert list(plans) == [case[1:] for case in cases]
    assert answers[3] == ["k11", "k08", "k05", "k02"] and answers[-1] == ["k11", "k10"]
    assert rows["query"].iloc[3] == '{"owner": ?, "type": ?} sort ["size"]'


def test_a_prefix_is_a_range_of_the_index_and_exists_counts_in_its_choice():
    """CouchDB 3.4.2, mango_idx_view.erl: `indexable` and `range`."""
    names = ["a", "ab", "AB", "abz", "ab\U0001f600", "ac", "b", 7]
    documents = {f"k{number}": {"name": name, "kind": 1} for number, name in enumerate(names)}
    prefix = {"$beginsWith": "ab"}
    cases = [
        ({"name": prefix}, "name", 4, 3),  # the collation puts AB within the range
        ({"name": {**prefix, "$gt": "aby"}}, "name", 2, 2),
        ({"name": {"$not": prefix}}, "name", 8, 5),
        ({"name": {"$regex": "^ab"}}, "name", 8, 3),
        ({"name": {"$in": ["ab"]}}, "name", 8, 1),
        ({"_id": {"$beginsWith": "k3"}}, "", 1, 1),
        ({"name": "b", "kind": {"$exists": True}}, "kind+name", 8, 1),
        ({"name": "b", "kind": {"$type": "number"}}, "name", 1, 1),
    ]
    calls = [("keys", {"selector": case[0]}) for case in cases]

    _, rows = ask(documents, calls, indexes=["name", ["kind", "name"]])

    plans = rows[["index", "examined", "returned"]].itertuples(index=False, name=None)
    assert list(plans) == [case[1:] for case in cases]


def test_the_note_on_an_unindexed_query_counts_all_its_requests():
    async def caller(node):
        await node.submit("store", json.dumps(SHELF))
        await node.evaluate("keys", json.dumps({"selector": {"size": {"$gt": 10}}}))

    result = run(caller, couchDBConfig={"internalQueryLimit": 4})

    assert list(result.queries["returned"]) == [10]
    assert any(warning.endswith("and returned 10") for warning in result.answer.warnings)


def test_pages_fields_skip_and_limit():
    books, keys = {"selector": {"type": "book"}}, list(SHELF)
    by_size = {**books, "sort": [{"size": "desc"}]}

    answers, rows = ask(
        SHELF,
        [
            ("keys", {**books, "limit": 3}),
            ("pages", books, 5),
            ("pages", by_size, 11),
            ("pages", {"selector": {}}, 6),
            ("pages", {**books, "skip": 1}, 3),
            ("values", {"selector": {"size": 9}, "fields": ["owner", "more.a", "no"]}),
        ],
        indexes=INDEXES,
        couchDBConfig={"internalQueryLimit": 7},
    )

    assert answers == [
        keys,
        [keys[:5], keys[5:10], keys[10:]],
        [keys[:11], keys[11:]],
        [keys[:6], keys[6:]],
        [keys[1:4], keys[5:8], keys[9:]],
        ['{"more":{"a":11},"owner":"o2"}'],
    ]
    assert list(rows["returned"][:2]) == [12, 5]  # the first query takes two requests


def test_the_next_page_lacks_a_match_if_the_last_of_the_previous_page_was_deleted():
    # mango_json_bookmark.erl, update_args: a page starts at the bookmark's row, and skips one.
    pages = []

    async def caller(node):
        await node.submit("store", json.dumps({key: {"v": 1} for key in "abcde"}))
        first, bookmark = json.loads(
            (await node.evaluate("page", '{"selector": {"v": 1}}', '""')).value
        )
        await node.submit("store", '{"b": null}')
        second, _ = json.loads(
            (await node.evaluate("page", '{"selector": {"v": 1}}', json.dumps(bookmark))).value
        )
        pages.extend([first, second])

    run(caller)

    assert pages == [["a", "b"], ["d", "e"]]


def index_file(folder, name, text):
    (folder / name).parent.mkdir(parents=True, exist_ok=True)
    (folder / name).write_text(text)


@pytest.mark.parametrize(
    "named", ["", "META-INF", "META-INF/statedb/couchdb/", "META-INF/statedb/couchdb/indexes"]
)
def test_indexes_can_name_the_folder_of_their_files(tmp_path, named):
    index_file(
        tmp_path,
        "META-INF/statedb/couchdb/indexes/v.json",
        json.dumps(
            {
                "index": {"fields": [{"v": "desc"}], "partial_filter_selector": {"kind": "1"}},
                "ddoc": "d",
                "name": "n",
            }
        ),
    )
    documents = {"a": {"v": 2, "kind": "1"}, "b": {"v": 1, "kind": "1"}, "c": {"v": 0, "kind": 1}}

    answers, _ = ask(
        documents,
        [("keys", {"selector": {}, "sort": ["v"], "use_index": ["d", "n"]})],
        indexes=f"{tmp_path}/{named}",
    )

    assert answers == [["b", "a"]]


def test_a_folder_without_index_files_is_refused(tmp_path):
    with pytest.raises(
        il.ScenarioError, match="fabric.indexes: expected a folder with index files"
    ):
        ask({}, [], indexes=f"{tmp_path}/absent")


def test_wrong_queries_get_couchdb_s_errors():
    cases = [
        ({"selector": {"type": "book"}, "sort": [{"size": "asc"}]}, NO_SORT),
        (
            {"selector": {"a": {"$like": 1}}},
            "Error:invalid_operator,  Status Code:400,  Reason:Invalid operator: $like",
        ),
        ({"selector": {"a": {"$beginsWith": 1}}}, "Reason:Invalid operator: $beginsWith"),
        ({"selector": {"a": {"$in": 1}}}, "Reason:Bad argument for operator $in: 1"),
        ({"selector": {"a": {"$regex": "("}}}, 'Reason:Bad argument for operator $regex: "("'),
        ({"selector": {"$gt": 1}}, "Reason:One or more conditions is missing a field name."),
        ({"selector": {}, "order": 1}, "Reason:Invalid key order for this request."),
        ({"selector": {}, "fields": "a"}, ": fields definition must be an array"),
        ({"selector": {}, "bookmark": "x"}, 'Reason:Invalid bookmark value: "x"'),
        (
            {"selector": {}, "sort": ["a", {"b": "desc"}]},
            "only support a single direction for all fields.",
        ),
    ]

    answers, _ = ask(SHELF, [("keys", query) for query, _ in cases])

    for answer, (_, error) in zip(answers, cases):
        assert "GET_QUERY_RESULT failed: transaction ID: " in answer and answer.endswith(error)


@pytest.mark.parametrize(
    "database, expected",
    [
        (
            "CouchDB",
            [
                "10 720",
                "30 2160",
                "unexpected EOF",
                'invalid key [_a], cannot begin with "_"',
                "field [_x] is not valid for the CouchDB state database",
                '{"a":2,"b":1.5}',
                '{"a":2,"b":1.5}',
            ],
        ),
        (
            "goleveldb",
            [*["ExecuteQuery not supported for leveldb"] * 3, "", "", *['{"b": 1.50, "a": 2}'] * 2],
        ),
    ],
)
def test_the_calls_of_the_measured_network_have_its_answers(database, expected):
    answers = []

    async def caller(node):
        await node.submit("Fill", 0, 30)
        await node.submit("Put", "j", '{"b": 1.50, "a": 2}')
        for call in (
            ("Query", '{"selector":{"Owner":"o1"}}'),
            ("Query", '{"selector":{"Color":"blue"},"limit":3}'),
            ("Query", "{"),
            ("Put", "_a", "v"),
            ("Put", "a", '{"_x":1}'),
            ("Get", "j"),
            ("Get", "j"),
        ):
            answer = await node.evaluate(*call)
            answers.append(answer.value if answer else answer.error.rpartition(": ")[2])

    run(caller, chaincode="key-value", stateDatabase=database)

    assert answers == expected


def test_json_is_rewritten_as_go_does_but_a_write_leaves_its_own_bytes_in_the_cache():
    values = {
        '{"n": [1e3, 1e21, 1e-7, 0.10, 12345678901234567890], "<": "\\u00e9"}': (
            '{"\\u003c":"é","n":[1000,1e+21,1e-7,0.1,12345678901234567000]}'
        ),
        "[2, 1]": "[2, 1]",
        '{"a": ': '{"a": ',
    }
    answers = []

    async def caller(node):
        await node.submit(
            "store", json.dumps({f"k{number}": value for number, value in enumerate(values)})
        )
        answers.extend(
            [(await node.evaluate("get", f"k{number}")).value for number in range(len(values))]
        )
        await node.submit("store", json.dumps({"k0": '{"b": 1, "a": 2}'}))
        answers.append((await node.evaluate("get", "k0")).value)
        answers.extend(json.loads((await node.evaluate("values", '{"selector": {"b": 1}}')).value))

    run(caller)

    assert answers == [*values.values(), '{"b": 1, "a": 2}', '{"a":2,"b":1}']


@pytest.mark.parametrize("changed, code", [("new", "VALID"), ("k00", "MVCC_READ_CONFLICT")])
def test_a_phantom_passes_but_a_changed_result_conflicts(changed, code):
    async def caller(node):
        await node.submit("store", json.dumps(SHELF))
        changing = node.submit("store", json.dumps({changed: {"type": "book"}}))
        await node.sleep(0.05)  # within one block
        await node.submit("count", '{"selector": {"type": "book"}}', "total")
        await changing

    assert list(run(caller).transactions.sort_values("submit_s")["code"]) == [
        "VALID",
        "VALID",
        code,
    ]


def test_a_collection_is_queried_with_its_own_index():
    answers = []

    async def caller(node):
        for key, owner in (("a", "Tom"), ("b", "Ann")):
            assert await node.submit(
                "PutPrivate",
                "_implicit_org_Org1MSP",
                key,
                transient={"value": json.dumps({"owner": owner})},
            )
        for call in (("QueryPrivate", "_implicit_org_Org1MSP"), ("Query",)):
            answers.append((await node.evaluate(*call, '{"selector": {"owner": "Tom"}}')).value)

    rows = run(
        caller,
        chaincode="key-value",
        indexes=[{"fields": "owner", "collection": "_implicit_org_Org1MSP"}],
    ).queries.fillna("")

    assert answers == ["1 15", "0 0"]
    assert [*rows[["collection", "index", "examined"]].itertuples(index=False, name=None)] == [
        ("_implicit_org_Org1MSP", "owner", 1),
        ("", "", 0),
    ]
