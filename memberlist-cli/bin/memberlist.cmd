@echo off
rem Starts the CLI from any directory.
setlocal DisableDelayedExpansion
rem Only a subroutine reliably gets this script's directory, however the script was invoked.
call :locate
set "jar=%here%memberlist-cli.jar"
if not exist "%jar%" set "jar=%here%..\target\memberlist-cli.jar"
if not exist "%jar%" goto :unbuilt

set "java=java"
if not defined JAVA_HOME goto :start
rem Strip the quotes that users often put around a JAVA_HOME with spaces.
set "java=%JAVA_HOME:"=%\bin\java.exe"
:start
rem This option starts no JVM, so the checks take no noticeable time. A missing program in a pipe would end this script.
"%java%" -fullversion >nul 2>&1
if not %ERRORLEVEL% == 0 goto :nojava
"%java%" -fullversion 2>&1 | "%SystemRoot%\System32\findstr.exe" /r /c:"version .[19]" /c:"version .2[0-4]" >nul
if not errorlevel 1 goto :oldjava
"%java%" -jar "%jar%" %*
exit /b %ERRORLEVEL%

:nojava
echo "%java%" is missing: install Java 25 or newer, or set JAVA_HOME>&2
exit /b 1

:oldjava
echo "%java%" is too old: install Java 25 or newer, or set JAVA_HOME>&2
exit /b 1

:unbuilt
echo "%jar%" is missing; build it in the project's folder: .\mvnw.cmd -Dquick package -DskipTests -pl memberlist-cli -am>&2
exit /b 1

:locate
set "here=%~dp0"
exit /b 0
