package com.example.chat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.File;
import java.io.IOException;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.WindowType;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;

class BrowserTests {

    @AutoClose
    private final Cluster cluster = new Cluster();

    @AutoClose("quit")
    private ChromeDriver browser;

    @Test
    void twoUsersOnDifferentInstancesChat() throws IOException {
        browser = chromium();
        cluster.start("browser", 2);
        String ada = logIn("ada", cluster.get(0));
        String ben = logIn("ben", cluster.get(1));

        type(ada, "", "Anybody here?");
        awaitLines(ada, "ada: Anybody here?");
        awaitLines(ben, "ada: Anybody here?");

        type(ben, "ada", "Only me.");
        awaitLines(ada, "ada: Anybody here?", "ben whispers: Only me.");

        type(ben, "", "Bye.");
        awaitLines(ada, "ada: Anybody here?", "ben whispers: Only me.", "ben: Bye.");
        awaitLines(ben, "ada: Anybody here?", "ben: Bye.");
    }

    /** Returns the user's tab. A host name for each user keeps their cookies apart. */
    private String logIn(String user, Instance instance) {
        browser.switchTo().newWindow(WindowType.TAB).get("http://" + user + ".localhost:" + instance.port());
        browser.findElement(By.name("username")).sendKeys(user);
        browser.findElement(By.name("password")).sendKeys("secret", Keys.ENTER);
        await().ignoreExceptions()
                .until(() -> browser.findElement(By.id("chat")).isDisplayed());
        return browser.getWindowHandle();
    }

    private void type(String tab, String to, String text) {
        browser.switchTo().window(tab).findElement(By.id("to")).sendKeys(to, Keys.TAB, text, Keys.ENTER);
    }

    private void awaitLines(String tab, String... lines) {
        WebElement list = browser.switchTo().window(tab).findElement(By.id("lines"));
        await().untilAsserted(() -> assertThat(list.getText().lines()).containsExactly(lines));
    }

    private static ChromeDriver chromium() {
        ChromeOptions options = new ChromeOptions()
                .setBinary(onPath("chromium"))
                .addArguments("--headless=new", "--no-sandbox", "--disable-gpu", "--disable-dev-shm-usage")
                .addArguments("--no-proxy-server", "--disable-background-networking", "--disable-component-update")
                .addArguments("--host-resolver-rules=MAP *.localhost 127.0.0.1, MAP * ~NOTFOUND");
        return new ChromeDriver(
                new ChromeDriverService.Builder()
                        .usingDriverExecutable(onPath("chromedriver"))
                        .build(),
                options);
    }

    private static File onPath(String program) {
        for (String directory : System.getenv("PATH").split(File.pathSeparator)) {
            File file = new File(directory, program);
            if (file.canExecute()) {
                return file;
            }
        }
        return Assumptions.abort(program + " is needed");
    }
}
