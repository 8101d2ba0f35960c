# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Debian's Chromium without a window and without a network, for pages in files."""

import contextlib
import shutil

from selenium import webdriver
from selenium.webdriver.chrome.service import Service

DESKTOP = (1366, 768)  # [px]
PHONE = (390, 844)  # [px]
FLAGS = (
    "--headless=new",
    "--no-sandbox",
    "--disable-gpu",
    "--disable-dev-shm-usage",
    "--no-first-run",
    "--disable-background-networking",
    "--disable-component-update",
    "--disable-sync",
    "--disable-extensions",
    "--no-proxy-server",
    "--host-resolver-rules=MAP * ~NOTFOUND",
    "--remote-debugging-pipe",
)
FIRST_SCREEN = ("#question", "#answer", "#answer-1 .main-svg", ".network svg")
BOXES = """return [...document.querySelectorAll(arguments[0])].map((element) => {
    const box = element.getBoundingClientRect();
    return [box.left, box.top, box.right, box.bottom];
})"""
CUT_TABLES = (
    'return [...document.querySelectorAll(".scroll:not(.chart)")]\n'
    "    .filter((box) => box.scrollWidth > box.clientWidth)"
    '.map((box) => box.querySelector("thead").innerText)'
)
SETTLED = "document.fonts.ready.then(() => requestAnimationFrame(() => setTimeout(arguments[0])))"


class Browser:
    """One tab."""

    def __init__(self, driver):
        self.driver = driver

    def show(self, path, size):
        """Opens a file on a screen of this width and height."""
        self.driver.execute_cdp_cmd(
            "Emulation.setDeviceMetricsOverride",
            {"width": size[0], "height": size[1], "deviceScaleFactor": 1, "mobile": size == PHONE},
        )
        self.driver.get(path.resolve().as_uri())
        self.driver.execute_async_script(SETTLED)

    def draw_all(self):
        """Draws the plots below the first screen, as printing does.

        @return how many of the page's have no drawing
        """
        return self.driver.execute_script(
            'dispatchEvent(new Event("beforeprint"));\n'
            "            return plots.filter("
            '(plot) => !document.getElementById(plot.id).querySelector(".main-svg")).length'
        )

    def boxes(self, selector):
        """Left, top, right and bottom of each element [px]."""
        return self.driver.execute_script(BOXES, selector)

    def problems(self, size):
        """What is wrong with the page that is shown on a screen of this size."""
        found = [
            entry["message"]
            for entry in self.driver.get_log("browser")
            if entry["level"] == "SEVERE"
        ]
        if self.driver.execute_script("return document.documentElement.scrollWidth") > size[0]:
            found.append("the page scrolls sideways")
        for selector in FIRST_SCREEN if size == DESKTOP else FIRST_SCREEN[:2]:
            boxes = self.boxes(selector)
            if not boxes or not all(
                0 <= left < right <= size[0] and 0 <= top < bottom <= size[1]
                for left, top, right, bottom in boxes
            ):
                found.append(f"{selector} is not on the first screen: {boxes}")
        if size == DESKTOP:
            found += [
                f"a table is cut off: {head}" for head in self.driver.execute_script(CUT_TABLES)
            ]
        return found


@contextlib.contextmanager
def started():
    """A browser, which ends with the block."""
    options = webdriver.ChromeOptions()
    options.binary_location = shutil.which("chromium")
    for flag in FLAGS:
        options.add_argument(flag)
    options.set_capability("goog:loggingPrefs", {"browser": "SEVERE"})
    driver = webdriver.Chrome(service=Service(shutil.which("chromedriver")), options=options)
    try:
        yield Browser(driver)
    finally:
        driver.quit()
